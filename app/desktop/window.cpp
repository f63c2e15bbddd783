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
#include <span>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>

#include "app/cli/subcommands.h"
#include "app/export/figure_files.h"
#include "app/export/package_file.h"
#include "app/export/window_recorder.h"
#include "app/os/desktop.h"
#include "app/os/files.h"
#include "app/os/locale.h"
#include "app/os/subprocess.h"
#include "app/os/system.h"
#include "app/os/terminal.h"
#include "app/session/loop/main_loop.h"
#include "app/session/scripts/scenarios.h"
#include "app/session/storage/settings.h"
#include "app/session/workspace/open_script.h"
#include "app/session/workspace/run_links.h"
#include "app/session/workspace/start.h"
#include "app/session/workspace/workspace.h"
#include "imgui.h"
#include "imgui_impl_glfw.h"
#include "raft/sim/cluster/print.h"
#include "raft/sim/events/translator.h"
#include "raft/sim/history/script_runner.h"
#include "render/actions/actions.h"

// Dear ImGui's GLFW backend exports this function, but does not declare it in its header.
// NOLINTNEXTLINE(readability-identifier-naming)
ImGuiKey ImGui_ImplGlfw_KeyToImGuiKey(int keycode, int scancode);

namespace app::desktop {

namespace views = render::views;

long Overlap(const Area& a, const Area& b) {
    const long width = std::min(a.x + a.width, b.x + b.width) - std::max(a.x, b.x);
    const long height = std::min(a.y + a.height, b.y + b.height) - std::max(a.y, b.y);
    return std::max(width, 0L) * std::max(height, 0L);
}

namespace {

using raft::sim::Micros;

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

bool IsWindows() {
    return glfwGetPlatform() == GLFW_PLATFORM_WIN32;
}

struct GlfwWindowDeleter {
    void operator()(GLFWwindow* window) const {
        if (window != nullptr) glfwDestroyWindow(window);
        glfwTerminate();
    }
};
using Window = std::unique_ptr<GLFWwindow, GlfwWindowDeleter>;

// Returns the default place of the window: 1600x900 in the middle of the screen, limited to 95% of
// the screen. On Windows, it grows with the monitor's scale and leaves room for the title bar.
Area DefaultArea() {
    Area area{0, 0, 1600, 900};
    GLFWmonitor* monitor = glfwGetPrimaryMonitor();
    if (monitor == nullptr) return area;
    Area screen;
    glfwGetMonitorWorkarea(monitor, &screen.x, &screen.y, &screen.width, &screen.height);
    if (screen.width <= 0 || screen.height <= 0) return area;
    float scale = 1;
    if (IsWindows()) glfwGetMonitorContentScale(monitor, &scale, nullptr);
    const auto scaled = [&](int size) {
        return static_cast<int>(static_cast<float>(size) * scale);
    };
    area.width = std::min(scaled(area.width), screen.width * 95 / 100);
    area.height = std::min(scaled(area.height), screen.height * (IsWindows() ? 90 : 95) / 100);
    area.x = screen.x + (screen.width - area.width) / 2;
    area.y = screen.y + (screen.height - area.height) / 2;
    return area;
}

Result<Window> OpenWindow(const cli::WindowOptions& options) {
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
#ifdef GLFW_WAYLAND_APP_ID
    // The desktop finds the window's icon by this id.
    glfwWindowHintString(GLFW_WAYLAND_APP_ID, "raftarium");
#endif
    Area area = DefaultArea();
    if (options.size) area = {area.x, area.y, options.size->width, options.size->height};
    // Windows keeps the window's apparent size when it moves to another monitor. It does not place
    // or size a new window well, so that is done here, before the window is shown.
    glfwWindowHint(GLFW_SCALE_TO_MONITOR, IsWindows() ? GLFW_TRUE : GLFW_FALSE);
    glfwWindowHint(GLFW_VISIBLE, IsWindows() ? GLFW_FALSE : GLFW_TRUE);
    Window window(glfwCreateWindow(area.width, area.height, "Raftarium", nullptr, nullptr));
    if (window == nullptr) return NoOpenGl();
    if (IsWindows()) {
        glfwSetWindowMonitor(window.get(), nullptr, area.x, area.y, area.width, area.height,
                             GLFW_DONT_CARE);
        glfwShowWindow(window.get());
    }
    glfwMakeContextCurrent(window.get());
    const int version = gladLoadGL(glfwGetProcAddress);
    if (version < GLAD_MAKE_VERSION(3, 3)) return NoOpenGl();
    LogDebug("glad loaded OpenGL " + std::to_string(GLAD_VERSION_MAJOR(version)) + "." +
             std::to_string(GLAD_VERSION_MINOR(version)));
    glfwSwapInterval(1);
    return window;
}

// On some systems window coordinates are pixels, and the program must apply the content scale.
// Other systems apply it themselves.
session::Surface SurfaceOf(GLFWwindow* window) {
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

std::span<GLFWmonitor*> Monitors() {
    int count = 0;
    GLFWmonitor** monitors = glfwGetMonitors(&count);
    return {monitors, static_cast<std::size_t>(count)};
}

// Returns an empty area if the monitor has no video mode.
Area AreaOf(GLFWmonitor* monitor) {
    const GLFWvidmode* mode = glfwGetVideoMode(monitor);
    if (mode == nullptr) return {};
    Area area{0, 0, mode->width, mode->height};
    glfwGetMonitorPos(monitor, &area.x, &area.y);
    return area;
}

Area AreaOf(GLFWwindow* window) {
    Area area;
    glfwGetWindowPos(window, &area.x, &area.y);
    glfwGetWindowSize(window, &area.width, &area.height);
    return area;
}

// Returns the monitor that shows most of `window`; null if there is no monitor.
GLFWmonitor* MonitorOf(GLFWwindow* window) {
    if (GLFWmonitor* const filled = glfwGetWindowMonitor(window)) return filled;
    const Area area = AreaOf(window);
    GLFWmonitor* best = glfwGetPrimaryMonitor();
    long largest_overlap = 0;
    for (GLFWmonitor* const monitor : Monitors()) {
        const long overlap = Overlap(area, AreaOf(monitor));
        if (overlap <= largest_overlap) continue;
        largest_overlap = overlap;
        best = monitor;
    }
    return best;
}

// Returns a monitor that neither shows `window` nor mirrors the one that does; null if none.
GLFWmonitor* OtherMonitor(GLFWwindow* window) {
    if (Monitors().size() < 2) return nullptr;
    const Area own_area = AreaOf(MonitorOf(window));
    for (GLFWmonitor* const monitor : Monitors()) {
        const Area area = AreaOf(monitor);
        if (area.width > 0 && Overlap(area, own_area) == 0) return monitor;
    }
    return nullptr;
}

// Makes `window` full screen on `monitor`, in its current video mode. Does nothing for null.
void FillMonitor(GLFWwindow* window, GLFWmonitor* monitor) {
    const GLFWvidmode* mode = monitor != nullptr ? glfwGetVideoMode(monitor) : nullptr;
    if (mode == nullptr) return;
    glfwSetWindowMonitor(window, monitor, 0, 0, mode->width, mode->height, mode->refreshRate);
}

// The window's user pointer is the `MainLoop`.
void Wake(GLFWwindow* window) {
    if (auto* loop = static_cast<session::MainLoop*>(glfwGetWindowUserPointer(window)))
        loop->Wake();
}

// Wakes the loop and reports the input to its `InputSequencer`.
void NotifyInput(GLFWwindow* window, void (session::InputSequencer::*notify)()) {
    auto* loop = static_cast<session::MainLoop*>(glfwGetWindowUserPointer(window));
    if (loop == nullptr) return;
    loop->Wake();
    (loop->input_sequencer().*notify)();
}

void TakeDropped(GLFWwindow* window, int count, const char** paths) {
    auto* loop = static_cast<session::MainLoop*>(glfwGetWindowUserPointer(window));
    for (int i = 0; loop != nullptr && i < count; ++i) loop->QueueDroppedFile(paths[i]);
}

void NotifyKey(GLFWwindow* window, int action) {
    NotifyInput(window, action == GLFW_PRESS    ? &session::InputSequencer::BeforePress
                        : action == GLFW_REPEAT ? &session::InputSequencer::OnKeyRepeat
                                                : &session::InputSequencer::BeforeRelease);
}

// REQUIRES: called before ImGui installs its callbacks, which chain to these.
void ListenForInput(GLFWwindow* window) {
    glfwSetCursorPosCallback(window, [](GLFWwindow* w, double, double) {
        NotifyInput(w, &session::InputSequencer::OnPointerMoved);
    });
    glfwSetCursorEnterCallback(window, [](GLFWwindow* w, int) { Wake(w); });
    glfwSetMouseButtonCallback(window, [](GLFWwindow* w, int, int, int) {
        NotifyInput(w, &session::InputSequencer::BeforePress);
    });
    glfwSetScrollCallback(window, [](GLFWwindow* w, double, double) {
        NotifyInput(w, &session::InputSequencer::OnPointerMoved);
    });
    glfwSetKeyCallback(window,
                       [](GLFWwindow* w, int, int, int action, int) { NotifyKey(w, action); });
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

class FullScreen {
  public:
    // Enters or leaves full-screen mode to match `fullscreen`. GLFW leaves it when the monitor is
    // unplugged; the window then fills another one.
    void Follow(GLFWwindow* window, bool fullscreen) {
        if (fullscreen == (glfwGetWindowMonitor(window) != nullptr)) return;
        if (fullscreen) return Enter(window, MonitorOf(window));
        glfwSetWindowMonitor(window, nullptr, windowed_area_.x, windowed_area_.y,
                             windowed_area_.width, windowed_area_.height, GLFW_DONT_CARE);
    }
    void Enter(GLFWwindow* window, GLFWmonitor* monitor) {
        if (glfwGetWindowMonitor(window) == nullptr) windowed_area_ = AreaOf(window);
        FillMonitor(window, monitor);
    }

  private:
    Area windowed_area_{};
};

// GLFW names a key by its place on a US keyboard. Returns the key that has the same character in
// the current layout, as Dear ImGui's backend does for the main window.
int KeyInLayout(int key, int scancode) {
    constexpr std::string_view kCharacterKeys = "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789`-=[]\\,;'./";
    if (key >= GLFW_KEY_KP_0 && key <= GLFW_KEY_KP_EQUAL) return key;
    const char* const name = glfwGetKeyName(key, scancode);
    if (name == nullptr || std::string_view(name).size() != 1) return key;
    // The codes of these keys are their ASCII codes.
    const int code = name[0] >= 'a' && name[0] <= 'z' ? name[0] - 'a' + GLFW_KEY_A : name[0];
    return kCharacterKeys.find(static_cast<char>(code)) != std::string_view::npos ? code : key;
}

// The second window of the presenter view. It fills another monitor as soon as there is one, and
// passes its keys on to the main window, whose OpenGL context is current between calls.
class ProjectorWindow {
  public:
    ProjectorWindow(GLFWwindow* main_window, session::MainLoop& loop, views::UiState& ui)
        : main_window_(main_window), loop_(loop), ui_(ui) {}
    ~ProjectorWindow() { Close(); }
    ProjectorWindow(const ProjectorWindow&) = delete;
    ProjectorWindow& operator=(const ProjectorWindow&) = delete;

    [[nodiscard]] bool is_open() const { return window_ != nullptr; }

    // Opens or closes the window to match the UI state. If either window has been closed or the
    // projector is gone, the presenter view ends, and the main window shows the slide.
    void Follow(FullScreen& full_screen) {
        if (!views::ShowsPresenterView(ui_)) return Close();
        if (!is_open() && !Open()) return End(_("Cannot open a second window."));
        GLFWmonitor* const monitor = glfwGetWindowMonitor(window_);
        if (glfwWindowShouldClose(window_) == GLFW_TRUE || (fills_monitor_ && monitor == nullptr))
            return End(_("The projector's window has closed. Press {key} to open it again."));
        if (glfwWindowShouldClose(main_window_) == GLFW_TRUE) {
            // The main window has the session's input, so it takes the other one's place.
            glfwSetWindowShouldClose(main_window_, GLFW_FALSE);
            End({});
            if (monitor == nullptr) return;
            ui_.fullscreen = true;
            return full_screen.Enter(main_window_, monitor);
        }
        GLFWmonitor* const other_monitor = fills_monitor_ ? nullptr : OtherMonitor(main_window_);
        if (other_monitor == nullptr) return;
        FillMonitor(window_, other_monitor);
        fills_monitor_ = true;
        glfwFocusWindow(main_window_);
    }

    void Draw() {
        if (!is_open() || IsEmpty(window_)) return;
        glfwMakeContextCurrent(window_);
        loop_.DrawProjector(*projector_, SurfaceOf(window_).framebuffer_size);
        glfwSwapBuffers(window_);
        glfwMakeContextCurrent(main_window_);
    }

  private:
    static void PassKeyOn(GLFWwindow* window, int key, int scancode, int action, int modifiers) {
        NotifyKey(window, action);
        ImGuiIO& io = ImGui::GetIO();
        io.AddKeyEvent(ImGuiMod_Ctrl, (modifiers & GLFW_MOD_CONTROL) != 0);
        io.AddKeyEvent(ImGuiMod_Shift, (modifiers & GLFW_MOD_SHIFT) != 0);
        io.AddKeyEvent(ImGuiMod_Alt, (modifiers & GLFW_MOD_ALT) != 0);
        io.AddKeyEvent(ImGuiMod_Super, (modifiers & GLFW_MOD_SUPER) != 0);
        io.AddKeyEvent(ImGui_ImplGlfw_KeyToImGuiKey(KeyInLayout(key, scancode), scancode),
                       action != GLFW_RELEASE);
    }

    bool Open() {
        glfwWindowHint(GLFW_VISIBLE, GLFW_TRUE);
        // A full-screen window would otherwise be minimized when the other one gets the focus.
        glfwWindowHint(GLFW_AUTO_ICONIFY, GLFW_FALSE);
        const char* const title = _("Raftarium: projector").In(ui_.language);
        window_ = glfwCreateWindow(960, 540, title, nullptr, nullptr);
        if (window_ == nullptr) return false;
        glfwSetWindowAttrib(main_window_, GLFW_AUTO_ICONIFY, GLFW_FALSE);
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
        glfwMakeContextCurrent(window_);
        glfwSwapInterval(0);  // Waiting for both monitors would halve the frame rate.
        const bool ok = projector_.emplace().gui().ok();
        glfwMakeContextCurrent(main_window_);
        return ok;
    }

    void Close() {
        if (!is_open()) return;
        glfwMakeContextCurrent(window_);
        projector_.reset();
        glfwMakeContextCurrent(main_window_);
        glfwDestroyWindow(std::exchange(window_, nullptr));
        fills_monitor_ = false;
        glfwSetWindowAttrib(main_window_, GLFW_AUTO_ICONIFY, GLFW_TRUE);
        glfwFocusWindow(main_window_);
        ImGui::GetIO().ClearInputKeys();  // That window cannot report their release any more.
        loop_.Wake();
    }

    void End(const raft::MsgId& message) {
        Close();
        session::EndPresenterView(ui_, message);
    }

    GLFWwindow* main_window_;
    session::MainLoop& loop_;
    views::UiState& ui_;
    GLFWwindow* window_ = nullptr;
    std::optional<session::Projector> projector_{};  // Set while the window is open.
    bool fills_monitor_ = false;
};

// Blocks until input arrives or the next frame is due.
void Wait(const session::MainLoop& loop, bool is_visible, bool watches_file) {
    constexpr Micros kFrameInterval = raft::sim::kSecond / 60;
    if (loop.is_animating() && is_visible) {
        // Limit the rate to 60 frames per second, in case vsync does not.
        const Micros time_left = kFrameInterval - loop.time_since_frame();
        if (time_left <= 0) return glfwPollEvents();
        return glfwWaitEventsTimeout(static_cast<double>(time_left) / 1e6);
    }
    constexpr double kFilePollSeconds = static_cast<double>(FileWatcher::kPollInterval) / 1e6;
    auto timeout_seconds = loop.seconds_until_frame();
    if (watches_file)
        timeout_seconds = std::min(timeout_seconds.value_or(kFilePollSeconds), kFilePollSeconds);
    if (timeout_seconds) {
        glfwWaitEventsTimeout(*timeout_seconds);
    } else {
        glfwWaitEvents();
    }
}

// Reloads the open script when its file changes. If the new version does not load, shows the error
// and keeps the old one.
class ScriptReloader {
  public:
    ScriptReloader(session::Workspace& workspace, views::UiState& ui)
        : workspace_(workspace), ui_(ui) {}

    // Whether there is a file to poll every `FileWatcher::kPollInterval`.
    [[nodiscard]] bool watches_file() const {
        std::error_code error;
        return std::filesystem::is_regular_file(workspace_.watched_path(), error);
    }
    // Polls the file. Returns true if a redraw is needed.
    bool PollFile() {
        if (!CanReloadNow()) return false;
        const std::string path = workspace_.watched_path();
        const session::Work& work = workspace_.script_work();
        // The file may have changed while its work was not on screen.
        const bool is_reopened = std::exchange(work_id_, work.id()) != work.id() &&
                                 !work.file().path.empty() && watches_file();
        if (!watcher_.Changed(path, clock_.Lap()) && !is_reopened) return false;
        if (ui_.toast_text == message_) ui_.toast_text.clear();
        auto loaded = session::LoadScript(path);
        message_ = (loaded.ok() ? Reload(path, loaded.value()) : loaded.error()).In(ui_.language);
        if (!message_.empty()) ui_.toast_text = message_;
        return true;
    }

  private:
    // A reload would take the place of whatever is being loaded, and change what a dialog or a tool
    // is about. Its shortcut does not work there either.
    [[nodiscard]] bool CanReloadNow() const {
        return workspace_.pending_jobs() == nullptr && views::CanStartOver(ui_);
    }

    // Returns what the user should be told, if anything.
    raft::LocalizedText Reload(const std::string& path, const session::LoadedScript& script) {
        const session::FileChange change = workspace_.ReloadScript(script);
        if (change == session::FileChange::kDeferred) {
            return raft::FormatText(
                _("{file} has changed. Press {keys} to reload it; your version stays in Recent "
                  "work."),
                {{"file", path},
                 {"keys", views::ShortcutLabel(views::Action::kRestart, ui_.language)}});
        }
        if (change == session::FileChange::kNone) return {};
        raft::LocalizedText problem = DescribeProblem(path, script);
        if (change != session::FileChange::kReplaced) return problem;
        return raft::sim::JoinSentences(
            raft::FormatText(_("{file} has changed, and was reloaded. The "
                               "version that you saved is in Recent work."),
                             {{"file", path}}),
            problem);
    }

    // Empty unless `script` is a lesson with a line that fails.
    static raft::LocalizedText DescribeProblem(const std::string& path,
                                               const session::LoadedScript& script) {
        if (!RecordsAnswers(script.kind)) return {};
        auto problem = raft::sim::CheckScript(script.script, raft::sim::kQuickCheckEvents);
        if (!problem) problem = raft::sim::CheckScenes(script.script, raft::sim::kQuickCheckEvents);
        if (!problem) return {};
        return raft::FormatText(_("{file}: {sentence}"),
                                {{"file", path}, {"sentence", problem->message}});
    }

    session::Workspace& workspace_;
    views::UiState& ui_;
    session::WorkId work_id_ = 0;
    std::string message_{};  // About the previous change.
    FileWatcher watcher_{};
    session::Stopwatch clock_{};
};

// Returns the desktop's services, including screenshots and recordings of `window`.
session::Platform PlatformOf(GLFWwindow* window, exports::WindowRecorder& recorder) {
    const auto framebuffer_size = [window] {
        exports::PixelSize pixels;
        glfwGetFramebufferSize(window, &pixels.width, &pixels.height);
        return pixels;
    };
    session::Platform platform = exports::DesktopPlatform();
    platform.save_package = [](session::Workspace& workspace, const views::Package& package) {
        exports::SavePackage(workspace, package, exports::WebAppPathFor(ExecutablePath()));
    };
    platform.why_no_package = [] {
        const auto page = exports::ReadWebApp(exports::WebAppPathFor(ExecutablePath()));
        return page.ok() ? raft::LocalizedText() : page.error();
    };
    platform.record = [framebuffer_size, &recorder](const session::Run& run, views::UiState& ui,
                                                    views::RecordVideo request) {
        if (request.starts) {
            const exports::VideoFormat format = exports::BestRecordingFormat();
            const char* const extension = format == exports::VideoFormat::kGif ? ".gif" : ".mp4";
            recorder.Start(format, framebuffer_size(), run.document().SuggestedPath(extension));
        } else {
            recorder.Stop(session::Stopwatch::Now());
        }
        recorder.Follow(ui);
    };
    platform.save_screenshot = [](exports::PixelSize size, const std::string& path) {
        const exports::Image image =
            exports::ImageOfFrame(size, session::ReadFramebuffer(size.width, size.height));
        if (!path.empty()) return exports::WritePng(image, path);
        const Result<std::string> png = exports::EncodePng(image);
        return png.ok() ? CopyImage(png.value()) : Error{png.error()};
    };
    platform.capture_frame = [framebuffer_size, &recorder] {
        const Micros now = session::Stopwatch::Now();
        if (!recorder.WantsFrame(now)) return;
        const exports::PixelSize pixels = framebuffer_size();
        recorder.AddFrame(now, pixels, session::ReadFramebuffer(pixels.width, pixels.height));
    };
    return platform;
}

void RunLoop(GLFWwindow* window, session::MainLoop& loop, session::Workspace& workspace,
             views::UiState& ui, exports::WindowRecorder& recorder,
             const TerminationSignals& signals) {
    constexpr double kMinimizedWaitSeconds = 0.5;
    FullScreen full_screen;
    ProjectorWindow projector(window, loop, ui);
    ScriptReloader reloader(workspace, ui);
    glfwSetWindowUserPointer(window, &loop);
    while (!workspace.quit_requested() && !signals.received()) {
        if (glfwWindowShouldClose(window) == GLFW_TRUE) {
            glfwSetWindowShouldClose(window, GLFW_FALSE);
            session::RequestQuit(workspace, ui);
            if (workspace.quit_requested()) break;
            if (IsMinimized(window)) glfwRestoreWindow(window);
            loop.Wake();
        }
        // Another window may replace the autosave while this one is idle.
        const bool watches_file =
            reloader.watches_file() || workspace.script_work().depends_on_autosave();
        Wait(loop, !IsMinimized(window) || projector.is_open(), watches_file);
        projector.Follow(full_screen);
        if (reloader.PollFile()) loop.Wake();
        if (recorder.Follow(ui)) loop.Wake();
        // Do not redraw after waking only to poll the file.
        if (watches_file && !loop.is_frame_due()) {
            loop.Save();
            continue;
        }
        if (IsEmpty(window) && !projector.is_open()) {
            loop.Save();
            glfwWaitEventsTimeout(kMinimizedWaitSeconds);
            continue;
        }
        if (!IsMinimized(window)) full_screen.Follow(window, ui.fullscreen);
        loop.Draw();
        projector.Draw();
        // Swapping the buffers of a minimized window can block until it is shown again.
        if (!IsMinimized(window)) glfwSwapBuffers(window);
        loop.Save();
    }
    loop.Flush();
    glfwSetWindowUserPointer(window, nullptr);
}

}  // namespace

// Opens the window, and returns the exit status once it is closed.
static int RunWindow(const cli::WindowOptions& options) {
    CloseOwnConsole();
    const TerminationSignals signals(glfwPostEmptyEvent);
    const InstanceLock lock(UserFilePath(UserFolder::kState, "window.lock"));
    // A second window starts a new session.
    session::StartOptions start = options.start;
    start.new_session = start.new_session || !lock.is_first_instance();
    auto workspace = session::StartWorkspace(start, session::LastSessionPath());
    const raft::Language output_language = options.language.value_or(LanguageOfLocale());
    const auto fail = [&](const raft::LocalizedText& message) {
        AlertIfUnseen(message.In(output_language));
        return ReportError(message, output_language);
    };
    if (!workspace.ok()) return fail(workspace.error());
    if (const auto warning = session::StartWarning(start, workspace.value()); !warning.empty())
        LogWarning(warning.In(output_language));
    // With --new, a lesson also restarts from its first page.
    if (options.start.new_session && workspace.value().run().lesson().homework().page > 0) {
        workspace.value().Apply(views::Restart{});
    }
    const auto window = OpenWindow(options);
    if (!window.ok()) return fail(window.error());

    views::UiState ui;
    session::SettingsFile settings(session::SettingsPath());
    if (!settings.Load(ui)) ui.language = LanguageOfLocale();
    // Show the start page unless a file was given.
    if (ui.show_start_page_at_launch && options.start.file.empty()) ui.Open(views::Page::kStart);
    if (options.start.link) session::ApplyLinkAppearance(*options.start.link, ui);
    if (options.theme) ui.theme = *options.theme;
    ui.language = options.language.value_or(ui.language);
    GLFWwindow* const glfw_window = window.value().get();
    session::Gui gui(session::ScaleOf(SurfaceOf(glfw_window)) * ui.user_ui_scale);
    ListenForInput(glfw_window);
    if (!gui.ok() || !ImGui_ImplGlfw_InitForOpenGL(glfw_window, true)) {
        return fail(NoOpenGl().message);
    }
    if (!options.start.start_time && !options.start.link) workspace.value().Narrate();
    const auto begin_frame = [glfw_window] {
        ImGui_ImplGlfw_NewFrame();
        return SurfaceOf(glfw_window);
    };
    exports::WindowRecorder recorder;
    session::MainLoop loop(begin_frame, gui, workspace.value(), ui, settings,
                           PlatformOf(glfw_window, recorder));
    RunLoop(glfw_window, loop, workspace.value(), ui, recorder, signals);
    ImGui_ImplGlfw_Shutdown();
    return 0;
}

int Main(int argc, char** argv) {
    return cli::RunProgram({argv + 1, argv + argc}, RunWindow);
}

}  // namespace app::desktop
