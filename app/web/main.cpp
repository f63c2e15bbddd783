// The web front end. app/web/page.js forwards browser events to the functions exported here, and
// requests a frame when one is due.
//
// GLFW is not used, because its web port lacks touch input, input methods and the clipboard.
#include <GLES3/gl3.h>
#include <emscripten.h>
#include <emscripten/html5.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "app/core/runs/drive.h"
#include "app/core/scripts/link.h"
#include "app/core/storage/stored_progress.h"
#include "app/core/workspace/address.h"
#include "app/core/workspace/clicker.h"
#include "app/core/workspace/restore.h"
#include "app/core/workspace/run_links.h"
#include "app/core/workspace/start.h"
#include "app/export/images/headless_imgui.h"
#include "app/export/images/rasterizer.h"
#include "app/os/files.h"
#include "app/os/json_line.h"
#include "app/os/locale.h"
#include "app/shell/file_intents.h"
#include "app/shell/keyboard_layout.h"
#include "app/shell/main_loop.h"
#include "app/web/browser_glyphs.h"
#include "app/web/web_platform.h"
#include "imgui.h"
#include "imgui_internal.h"
#include "raft/base/embedded_catalogs.h"
#include "raft/base/text.h"
#include "raft/explain/events/translator.h"
#include "raft/verify/reconstruct/table_paste.h"
#include "render/actions/actions.h"
#include "render/state/html_state.h"
#include "render/widgets/display_list.h"
#include "render/widgets/imgui_canvas.h"
#include "render/widgets/svg_canvas.h"

namespace {

// The startup parameters from the page's URL and the browser.
struct LaunchRequest {
    std::string base_url{};  // The URL without its fragment.
    // What the browser reports: "dark", "still" (reduced motion), "touch" (a touch screen),
    // "embedded" (in a frame), "other-tabs" (the app is open in another), "mac".
    std::string circumstances{};

    [[nodiscard]] bool Has(const char* word) const {
        return circumstances.find(word) != std::string::npos;
    }
};

// Returns a text that JavaScript has put in a file, since it may be too long for the stack.
std::string PassedText(const std::string& name) {
    const auto text = app::ReadWholeFile("/tmp/passed/" + name);
    return text.ok() ? text.value() : "";
}

// Returns a workspace that shows the start page, or else the default scenario.
app::core::Workspace FirstWorkspace(render::views::UiState& ui) {
    return std::move(
        app::core::StartWorkspace({.resumes_place = false}, ui, app::core::AutosaveFolder())
            .value());
}

using render::views::HtmlPage;
using render::views::Screen;

// The whole application state. It lives as long as the page.
struct WebApp {
    explicit WebApp(LaunchRequest request)
        : launch(std::move(request)), ui(Remembered()), workspace(FirstWorkspace(ui)) {}
    void Begin();
    [[nodiscard]] HtmlPage& html_page() { return ui.view_state.Of<HtmlPage>(); }
    // Returns the saved settings or, on the first visit, defaults that match the browser.
    [[nodiscard]] render::views::UiState Remembered();
    // Returns the point to show for an entry of the browser's history, whose own is passed as
    // "point". It has no runs if `link` is to be opened instead.
    [[nodiscard]] app::core::ResumePoint PointOfEntry(const std::string& link) const;
    // Shows that point, or else `link`.
    void OpenEntry(const std::string& link);

    // Replaces the UI state and the run with those of a <raftarium-view>. A view that has run
    // before passes its "point", and the result of `SuspendView` as "suspended".
    void OpenView(const std::string& address);
    // Returns what else `OpenView` needs to resume the view in another instance of the program.
    [[nodiscard]] std::string SuspendView();

    LaunchRequest launch;
    // The views of a page take turns in one program, and must not inherit each other's settings.
    app::core::SettingsFile settings{launch.Has("embedded") ? "" : app::core::SettingsPath()};
    render::views::UiState ui{};
    app::core::Workspace workspace;
    std::unique_ptr<app::shell::Gui> gui{};
    std::unique_ptr<app::shell::MainLoop> loop{};
    std::optional<app::exports::Rasterizer> rasterizer{};  // Without a GPU: what the canvas shows.
    // While the projector's window is open. It is always drawn in software.
    std::optional<app::shell::Projector> projector{};
    std::optional<app::exports::Rasterizer> projector_rasterizer{};
    app::shell::Surface surface{{1280, 720}, {1280, 720}, 1};
    app::shell::Stopwatch clock{};
    std::string clipboard{};
    std::string returned_string{};  // Backs the strings returned to JavaScript.
    app::core::Downloads downloads{};
    bool has_opened_entry = false;
    bool is_embedded_view = false;  // In a <raftarium-view>.
    // The parts of the HTML page that JavaScript has.
    std::array<std::string, HtmlPage::kPartCount> sent_html{};

    std::uint64_t shared_clock = 0;  // That of the progress at the last `merge_progress`.

    // In a <raftarium-view>: its link, and where that link starts.
    app::core::Link view_link{};
    app::core::ClickerStop view_start{};
};

WebApp* web_app = nullptr;

Screen CurrentScreen() {
    return web_app->workspace.place().screen;
}

app::shell::Surface BeginFrame() {
    ImGuiIO& io = ImGui::GetIO();
    const app::shell::Surface& surface = web_app->surface;
    io.DisplaySize = render::ToImgui(surface.size);
    io.DisplayFramebufferScale = {surface.framebuffer_size.x / surface.size.x,
                                  surface.framebuffer_size.y / surface.size.y};
    // Not capped, so that the one frame after a long wait ends the timer that it waited for.
    io.DeltaTime = std::max(static_cast<float>(web_app->clock.Lap()) / 1e6F, 1e-5F);
    web_app->html_page().is_enabled = true;
    web_app->html_page().keeps_drawn_layout = web_app->is_embedded_view;
    return surface;
}

// Returns the key with this KeyboardEvent.code on a US keyboard, or with this name in .key.
ImGuiKey UsKeyOf(const std::string& key, const std::string& code) {
    struct Row {
        const char* name;
        ImGuiKey key;
    };
    // clang-format off
    static constexpr Row kKeys[] = {
        {"ArrowLeft", ImGuiKey_LeftArrow}, {"ArrowRight", ImGuiKey_RightArrow},
        {"ArrowUp", ImGuiKey_UpArrow}, {"ArrowDown", ImGuiKey_DownArrow},
        {"PageUp", ImGuiKey_PageUp}, {"PageDown", ImGuiKey_PageDown},
        {"Home", ImGuiKey_Home}, {"End", ImGuiKey_End}, {"Insert", ImGuiKey_Insert},
        {"Delete", ImGuiKey_Delete}, {"Backspace", ImGuiKey_Backspace}, {"Enter", ImGuiKey_Enter},
        {"Escape", ImGuiKey_Escape}, {"Tab", ImGuiKey_Tab}, {"Space", ImGuiKey_Space},
        {"Period", ImGuiKey_Period},
        {"ControlLeft", ImGuiKey_LeftCtrl}, {"ControlRight", ImGuiKey_RightCtrl},
        {"ShiftLeft", ImGuiKey_LeftShift}, {"ShiftRight", ImGuiKey_RightShift},
        {"AltLeft", ImGuiKey_LeftAlt}, {"AltRight", ImGuiKey_RightAlt},
    };
    // clang-format on
    for (const Row& row : kKeys) {
        if (key == row.name || code == row.name) return row.key;
    }
    if (code.size() == 4 && code.starts_with("Key")) {
        return static_cast<ImGuiKey>(ImGuiKey_A + (code[3] - 'A'));
    }
    if (code.size() == 6 && code.starts_with("Digit")) {
        return static_cast<ImGuiKey>(ImGuiKey_0 + (code[5] - '0'));
    }
    if (key.size() >= 2 && key[0] == 'F' && key[1] >= '1' && key[1] <= '9') {
        const int number = std::atoi(key.c_str() + 1);
        return static_cast<ImGuiKey>(ImGuiKey_F1 + number - 1);
    }
    return ImGuiKey_None;
}

ImGuiKey KeyOf(const std::string& key, const std::string& code) {
    return app::shell::KeyInLayout(key, UsKeyOf(key, code));
}

// Decodes the modifier bit mask of app/web/page.js.
ImGuiKeyChord ModifiersOf(int modifier_mask) {
    return ((modifier_mask & 1) != 0 ? ImGuiMod_Ctrl : 0) |
           ((modifier_mask & 2) != 0 ? ImGuiMod_Shift : 0) |
           ((modifier_mask & 4) != 0 ? ImGuiMod_Alt : 0);
}

// ---- Calls into JavaScript ----

EM_JS(void, TellCursor, (const char* name), { Module.page.cursor(UTF8ToString(name)); });
EM_JS(void, FillScreen, (int fullscreen), { Module.page.fillScreen(fullscreen); });
EM_JS(void, TellCopied, (const char* text), { Module.page.copied(UTF8ToString(text)); });
EM_JS(bool, HasGpu, (), { return Module.page.hasGpu; });
// clang-format off
EM_JS(bool, ShowProjector, (bool wanted, const char* title), {
    return Module.page.showProjector(wanted, UTF8ToString(title));
});
EM_JS(void, ShowPixels, (bool on_projector, const app::exports::Rgb* pixels, int width, int height,
                         const app::exports::PixelRect* damage, std::size_t count), {
    Module.page.showPixels(on_projector, HEAP32.subarray(pixels / 4), width, height,
                           HEAP32.subarray(damage / 4, damage / 4 + 4 * count));
});
// clang-format on

// Redraws the parts of the frame that have changed, and copies them to the canvas of this page or
// of the projector's window.
template <bool kOnProjector>
void DrawInSoftware(int width, int height) {
    std::optional<app::exports::Rasterizer>& rasterizer =
        kOnProjector ? web_app->projector_rasterizer : web_app->rasterizer;
    if (!rasterizer || rasterizer->image().size.width != width ||
        rasterizer->image().size.height != height)
        rasterizer.emplace(app::exports::PixelSize{width, height});
    app::exports::AcknowledgeTextures();
    rasterizer->Draw(*ImGui::GetDrawData());
    ShowPixels(kOnProjector, rasterizer->image().pixels.data(), width, height,
               rasterizer->damaged_rects().data(), rasterizer->damaged_rects().size());
}

// Opens or closes the projector's window to match the UI state.
void FollowPresenterView() {
    using raft::_;  // NOLINT(bugprone-reserved-identifier)
    render::views::UiState& ui = web_app->ui;
    const bool is_wanted = web_app->loop->shows_presenter_view();
    if (is_wanted == web_app->projector.has_value()) return;
    web_app->loop->Wake();
    web_app->projector.reset();
    web_app->projector_rasterizer.reset();
    ImGui::GetIO().ClearInputKeys();  // Their release may go to the other window.
    if (!ShowProjector(is_wanted, _("Raftarium: projector").In(ui.settings.language)))
        return app::shell::EndPresenterView(ui, {});
    if (!is_wanted) return;
    web_app->projector.emplace(&DrawInSoftware<true>);
    ui.toast_text = _("Drag the new window to the projector, and click it for full screen.")
                        .In(ui.settings.language);
}

// Uses the WebGL 2 context that app/web/load.js has already requested.
void UseWebGl() {
    EmscriptenWebGLContextAttributes attributes;
    emscripten_webgl_init_context_attributes(&attributes);
    attributes.majorVersion = 2;
    emscripten_webgl_make_context_current(emscripten_webgl_create_context("#canvas", &attributes));
}

void ShowCursor() {
    static int current_cursor = ImGuiMouseCursor_Arrow;
    if (current_cursor == ImGui::GetMouseCursor()) return;
    current_cursor = ImGui::GetMouseCursor();
    TellCursor(current_cursor == ImGuiMouseCursor_Hand         ? "pointer"
               : current_cursor == ImGuiMouseCursor_TextInput  ? "text"
               : current_cursor == ImGuiMouseCursor_ResizeEW   ? "ew-resize"
               : current_cursor == ImGuiMouseCursor_ResizeNS   ? "ns-resize"
               : current_cursor == ImGuiMouseCursor_ResizeAll  ? "move"
               : current_cursor == ImGuiMouseCursor_NotAllowed ? "not-allowed"
                                                               : "default");
}

void UseBrowsersClipboard() {
    ImGuiPlatformIO& platform = ImGui::GetPlatformIO();
    platform.Platform_SetClipboardTextFn = [](ImGuiContext*, const char* text) {
        web_app->clipboard = text;
        TellCopied(text);
    };
    platform.Platform_GetClipboardTextFn = [](ImGuiContext*) { return web_app->clipboard.c_str(); };
}

// Merges the values of localStorage, which app/web/page.js has copied to files. Returns false if a
// later release has written one.
bool MergeSharedProgress(raft::course::StudentProgress& progress) {
    bool has_newer_format = false;
    for (const char* const path : {"/tmp/shared-progress-0.json", "/tmp/shared-progress-1.json"}) {
        const auto text = app::ReadWholeFile(path);
        const auto stored = app::Json::parse(text.ok() ? text.value() : "", nullptr, false);
        progress.Merge(app::core::ProgressIn(stored));
        has_newer_format = has_newer_format || app::core::HasNewerFormat(stored);
    }
    return !has_newer_format;
}

render::views::UiState WebApp::Remembered() {
    render::views::UiState remembered;
    remembered.is_touch_input = launch.Has("touch");
    const bool has_settings = settings.Load(remembered);
    MergeSharedProgress(remembered.progress);
    remembered.settings.link_base_url = launch.base_url;
    // A tab keeps its own sandbox, whatever others have done since.
    if (std::string own = PassedText("sandbox"); !own.empty())
        remembered.settings.sandbox_point = std::move(own);
    if (has_settings) return remembered;
    remembered.settings.language = app::LanguageOfLocale();
    if (launch.Has("dark")) remembered.settings.theme = render::ThemeKind::kDark;
    remembered.settings.reduced_motion = launch.Has("still");
    return remembered;
}

app::core::ResumePoint WebApp::PointOfEntry(const std::string& link) const {
    app::core::ResumePoint point = app::core::ParseResumePoint(PassedText("point"));
    // A new tab does not show what an open one does.
    if (!point.runs.empty() || !link.empty() || has_opened_entry || launch.Has("other-tabs"))
        return point;
    return app::core::LaunchPoint(ui.settings);
}

void WebApp::OpenEntry(const std::string& link) {
    const app::core::ResumePoint point = PointOfEntry(link);
    const bool is_first = !std::exchange(has_opened_entry, true);
    if (const auto look = app::core::ParseLink(point.link_look); look.ok() && is_first)
        app::core::ApplyLinkLook(look.value(), ui);
    if (!point.runs.empty()) return app::core::Restore(point, workspace, ui, downloads);
    if (link.empty() && is_first) return;
    // A tool that an address opens was opened from no run, so it leads back to the start page.
    if (is_first) workspace.OpenScreen(Screen::kStart);
    // A view in someone's page shows what its author has chosen.
    (void)app::core::OpenLink(
        workspace, ui, link.empty() ? "#" : link,
        {.is_for_student = !launch.Has("embedded"), .is_address = true, .downloads = downloads});
}

void WebApp::Begin() {
    app::shell::SetFallbackGlyphs(app::web::MergeBrowserGlyphs);
    if (HasGpu()) UseWebGl();
    gui = std::make_unique<app::shell::Gui>(1.0F, HasGpu() ? nullptr : &DrawInSoftware<false>);
    ImGui::GetIO().ConfigMacOSXBehaviors = launch.Has("mac");
    UseBrowsersClipboard();
    loop = std::make_unique<app::shell::MainLoop>(BeginFrame, *gui, workspace, ui, settings,
                                                  app::web::WebPlatform());
}

void WebApp::OpenView(const std::string& address) {
    const auto state = app::Json::parse(PassedText("suspended"), nullptr, false);
    is_embedded_view = true;
    const auto link = app::core::ParseLink(address);
    view_link = link.ok() ? link.value() : app::core::Link();
    ui = Remembered();
    if (state.is_object()) (void)app::core::ApplySettings(state.value("settings", ""), ui);
    workspace = FirstWorkspace(ui);
    has_opened_entry = false;
    OpenEntry(address);
    workspace.FinishWork();
    view_start = app::core::CurrentStop(workspace.saved_run());
    if (!state.is_object()) return;
    view_start = {state.value("start-page", std::size_t{0}),
                  state.value("start-us", raft::sim::Micros{0}),
                  state.value("start-moves", std::uint64_t{0})};
}

std::string WebApp::SuspendView() {
    workspace.FinishWork();
    // The settings carry the sandbox, and the solutions of the tasks that the reader has solved.
    app::core::NoteResumePoint(workspace, ui);
    return app::ToJsonLine({{"start-page", view_start.page},
                            {"start-us", view_start.at},
                            {"start-moves", view_start.move_count},
                            {"settings", app::core::SettingsText(ui)}});
}

}  // namespace

// ---- Functions called from JavaScript ----

extern "C" {

// The canvas has been resized and cleared. The window is as large as the canvas and the HTML beside
// it together. REQUIRES: all lengths are positive.
EMSCRIPTEN_KEEPALIVE void resize_surface(float width, float height, float pixels_wide,
                                         float pixels_tall, float window_width,
                                         float window_height) {
    using render::views::SuggestedScale;
    const float density =
        SuggestedScale({window_width, window_height}) / SuggestedScale({width, height});
    web_app->surface = {{width, height}, {pixels_wide, pixels_tall}, density};
    web_app->rasterizer.reset();
    web_app->loop->Wake();
}

// Draws a frame, but neither saves nor changes the cursor or the browser's windows.
EMSCRIPTEN_KEEPALIVE void draw_only() {
    web_app->loop->Draw();
}

// Draws a frame, and returns its picture as SVG, for app/web/first_pages.js. Valid until another
// string is returned.
EMSCRIPTEN_KEEPALIVE const char* draw_still_picture() {
    constexpr double kMillimetersPerPixel = 25.4 / 96;
    ImDrawList unused_list(ImGui::GetDrawListSharedData());
    render::ImguiCanvas metrics(unused_list, web_app->gui->fonts());
    render::DisplayList shapes(metrics);
    web_app->html_page().still_picture = &shapes;
    web_app->loop->Draw();
    web_app->html_page().still_picture = nullptr;

    // The frame has ended, but the display list remembers the sizes of its texts.
    render::SvgCanvas svg(shapes);
    shapes.DrawOn(svg);
    const render::Rect area{{}, web_app->surface.size};
    web_app->returned_string =
        svg.File(area, static_cast<double>(area.width()) * kMillimetersPerPixel, "", "");
    return web_app->returned_string.c_str();
}

// Draws a frame. Returns the seconds until the next one is due; negative: only after input.
EMSCRIPTEN_KEEPALIVE double draw_frame() {
    web_app->loop->Draw();
    ShowCursor();
    FollowPresenterView();
    FillScreen(web_app->ui.fullscreen ? 1 : 0);
    web_app->loop->Save();
    if (web_app->loop->is_animating()) return 0;
    return web_app->loop->seconds_until_frame().value_or(-1);
}

// Draws the slide in the projector's window. REQUIRES: it is open, and both lengths are positive.
EMSCRIPTEN_KEEPALIVE void draw_projector(float pixels_wide, float pixels_tall) {
    web_app->loop->DrawProjector(*web_app->projector, {pixels_wide, pixels_tall});
}

// The user has closed the projector's window.
EMSCRIPTEN_KEEPALIVE void projector_closed() {
    web_app->projector.reset();
    app::shell::EndPresenterView(
        web_app->ui, raft::_("The projector's window has closed. Press {key} to open it again."));
    web_app->loop->Wake();
}

// Returns the result of `LinkToSlide`. Valid until another string is returned.
EMSCRIPTEN_KEEPALIVE const char* link_to_slide() {
    web_app->returned_string = app::shell::LinkToSlide(web_app->workspace.saved_run(), web_app->ui);
    return web_app->returned_string.c_str();
}

EMSCRIPTEN_KEEPALIVE void pointer(float x, float y, int touch) {
    web_app->loop->Wake();
    web_app->loop->input_sequencer().OnPointerMoved();
    ImGuiIO& io = ImGui::GetIO();
    io.AddMouseSourceEvent(touch != 0 ? ImGuiMouseSource_TouchScreen : ImGuiMouseSource_Mouse);
    io.AddMousePosEvent(x, y);
}

EMSCRIPTEN_KEEPALIVE void button(int mouse_button, int down) {
    web_app->loop->Wake();
    web_app->loop->input_sequencer().BeforePress();
    ImGui::GetIO().AddMouseButtonEvent(mouse_button, down != 0);
}

EMSCRIPTEN_KEEPALIVE void wheel(float x, float y) {
    web_app->loop->Wake();
    web_app->loop->input_sequencer().OnPointerMoved();
    ImGui::GetIO().AddMouseWheelEvent(x, y);
}

// Touch scrolling: whether the hovered window can scroll, and scrolling it by `y` pixels.
EMSCRIPTEN_KEEPALIVE int can_scroll() {
    return render::ScrollingWindowOf(ImGui::GetCurrentContext()->HoveredWindow) != nullptr ? 1 : 0;
}
EMSCRIPTEN_KEEPALIVE void scroll_by(float y) {
    constexpr float kLinesPerWheelStep = 5;  // Text lines per wheel step in ImGui.
    const ImGuiWindow* const window = ImGui::GetCurrentContext()->HoveredWindow;
    if (window != nullptr) wheel(0, y / (kLinesPerWheelStep * window->FontRefSize));
}

// The browser has entered or left full-screen mode.
EMSCRIPTEN_KEEPALIVE void set_fullscreen(int fullscreen) {
    web_app->ui.fullscreen = fullscreen != 0;
    web_app->loop->Wake();
}

// Pinch zoom by the factor `factor`.
EMSCRIPTEN_KEEPALIVE void zoom_by(float factor) {
    web_app->ui.pointer_zoom = std::clamp(web_app->ui.pointer_zoom * factor, 1.0F, 8.0F);
    web_app->loop->Wake();
}

// Returns whether ImGui wants text input, which must come from an HTML text field.
EMSCRIPTEN_KEEPALIVE int key(const char* key, const char* code, int down, int repeat,
                             int modifier_mask) {
    app::shell::InputSequencer& sequencer = web_app->loop->input_sequencer();
    web_app->loop->Wake();
    down == 0     ? sequencer.BeforeRelease()
    : repeat != 0 ? sequencer.OnKeyRepeat()
                  : sequencer.BeforePress();
    ImGuiIO& io = ImGui::GetIO();
    for (const ImGuiKey modifier : {ImGuiMod_Ctrl, ImGuiMod_Shift, ImGuiMod_Alt}) {
        // On a Mac, ImGui expects the Command key as Super, and turns that into Ctrl.
        const bool is_command = modifier == ImGuiMod_Ctrl && io.ConfigMacOSXBehaviors;
        io.AddKeyEvent(is_command ? ImGuiMod_Super : modifier,
                       (ModifiersOf(modifier_mask) & modifier) != 0);
    }
    const ImGuiKey imgui_key = KeyOf(key, code);
    if (imgui_key != ImGuiKey_None) io.AddKeyEvent(imgui_key, down != 0);
    return io.WantTextInput ? 1 : 0;
}

// Whether this key combination is one of the program's shortcuts.
EMSCRIPTEN_KEEPALIVE bool is_shortcut(const char* key, const char* code, int modifier_mask) {
    const ImGuiKey imgui_key = KeyOf(key, code);
    // Away from a presentation, F5 reloads the page as usual.
    if (imgui_key == ImGuiKey_F5 && !web_app->workspace.place().in_present_mode &&
        (CurrentScreen() != Screen::kRun ||
         web_app->workspace.saved_run().script().kind != raft::course::RunKind::kLecture))
        return false;
    // The state editor takes a pasted table and Ctrl+Enter even outside its fields.
    if ((CurrentScreen() == Screen::kStateEditor || CurrentScreen() == Screen::kDiskEditor) &&
        (imgui_key == ImGuiKey_V || imgui_key == ImGuiKey_Enter))
        return true;
    for (const render::views::ActionSpec& action : render::views::Actions()) {
        for (const render::views::KeyChord& chord : action.chords) {
            if (chord.character == 0 && chord.keys == (imgui_key | ModifiersOf(modifier_mask)))
                return true;
        }
    }
    return false;
}

// Whether the program uses the Tab key that `key` has just queued.
EMSCRIPTEN_KEEPALIVE bool takes_tab(int backward) {
    return web_app->ui.keyboard_focus.TakesTab(backward != 0);
}

// Whether Shift+Tab should leave the canvas, since nothing in it has the keyboard.
EMSCRIPTEN_KEEPALIVE bool lacks_focus() {
    const render::views::UiState& ui = web_app->ui;
    return ui.keyboard_focus.current() == 0 && ui.dialogs.empty() && !ui.picture.menu_popup_opened;
}

// Returns the text cursor's x (`component` = 0), y (1) or height (2).
EMSCRIPTEN_KEEPALIVE float caret(int component) {
    const ImGuiPlatformImeData& ime_data = ImGui::GetCurrentContext()->PlatformImeData;
    return component == 0   ? ime_data.InputPos.x
           : component == 1 ? ime_data.InputPos.y
                            : ime_data.InputLineHeight;
}

static bool ShowsPopup() {
    // A popup stays on the stack when its screen is no longer drawn.
    const auto& popups = ImGui::GetCurrentContext()->OpenPopupStack;
    return !popups.empty() && popups.back().Window != nullptr && popups.back().Window->Active;
}

// Whether Back has a menu or a dialog to close. These have no entry in the browser's history.
EMSCRIPTEN_KEEPALIVE bool has_overlay() {
    return !web_app->ui.dialogs.empty() || ShowsPopup();
}
// Closes the topmost of them.
EMSCRIPTEN_KEEPALIVE void close_overlay() {
    if (ShowsPopup()) {
        ImGui::ClosePopupToLevel(0, true);
    } else {
        web_app->ui.CloseTopDialog();
    }
    web_app->loop->Wake();
}

// Returns the result of `AddressOf`. This and the next four are valid until another string is
// returned.
EMSCRIPTEN_KEEPALIVE const char* address() {
    web_app->returned_string = app::core::AddressOf(web_app->workspace, web_app->ui);
    return web_app->returned_string.c_str();
}

// Returns the result of `PlaceName`.
EMSCRIPTEN_KEEPALIVE const char* place_name() {
    web_app->returned_string = app::core::PlaceName(web_app->workspace);
    return web_app->returned_string.c_str();
}

// Returns where the user is. After a failure, that is the point that a reload is to try again.
EMSCRIPTEN_KEEPALIVE const char* resume_point() {
    const app::core::Workspace& workspace = web_app->workspace;
    app::core::ResumePoint point = HasResumePoint(workspace)
                                       ? ResumePointOf(workspace, web_app->ui)
                                       : app::core::ParseResumePoint(PassedText("point"));
    point.link_look = app::core::LinkLookOf(web_app->ui);
    web_app->returned_string = TextOf(point);
    return web_app->returned_string.c_str();
}

// Returns the tab's sandbox, or "" if it has not been loaded.
EMSCRIPTEN_KEEPALIVE const char* sandbox_point() {
    const auto point = web_app->workspace.SandboxPoint();
    web_app->returned_string = point ? TextOf(*point) : "";
    return web_app->returned_string.c_str();
}

// Returns the URLs that `open_entry` needs, one per line.
EMSCRIPTEN_KEEPALIVE const char* urls_of_entry(const char* link) {
    const app::core::ResumePoint point = web_app->PointOfEntry(link);
    const auto parsed = app::core::ParseLink(link);
    web_app->returned_string = point.runs.empty() && parsed.ok()
                                   ? parsed.value().script_url
                                   : raft::Join(UrlsToRestore(point, web_app->workspace), "\n");
    return web_app->returned_string.c_str();
}

// Takes the text that is passed as "download". `status` is that of HTTP, or 0 if the request has
// failed, or -1 if it has timed out.
EMSCRIPTEN_KEEPALIVE void add_download(const char* url, int status) {
    using raft::_;  // NOLINT(bugprone-reserved-identifier)
    const std::string text = PassedText("download");
    const raft::MsgId problem =
        status < 0      ? _("cannot load {source}: its server did not answer in time")
        : status == 0   ? _("cannot load {source}; check the URL, and that its server allows "
                              "cross-origin requests (CORS)")
        : status >= 300 ? _("cannot load {source}: its server answered with status {status}")
        : text.empty()  ? _("cannot load {source}: the file is empty")
                        : raft::MsgId();
    app::Result<std::string> download = text;
    if (!problem.empty()) {
        download = app::Error{raft::FormatText(
            problem, {{"source", std::string(url)}, {"status", std::to_string(status)}})};
    }
    web_app->downloads.insert_or_assign(url, std::move(download));
}

// See `WebApp::OpenEntry`.
EMSCRIPTEN_KEEPALIVE void open_entry(const char* link) {
    web_app->OpenEntry(link);
    web_app->loop->Wake();
}

// Lets all input so far take effect, and queues the autosave of its actions.
EMSCRIPTEN_KEEPALIVE void finish_input() {
    web_app->loop->input_sequencer().Drain();
    web_app->workspace.SettleRun();
}

// Whether the progress has changed since the last call of `merge_progress`.
EMSCRIPTEN_KEEPALIVE bool has_new_progress() {
    return web_app->ui.progress.clock != web_app->shared_clock;
}

// Returns the progress that the tabs are to share, or "" if they share one of a newer format. Valid
// until another string is returned.
EMSCRIPTEN_KEEPALIVE const char* merge_progress() {
    const bool may_write = MergeSharedProgress(web_app->ui.progress);
    web_app->returned_string = may_write ? app::core::ProgressText(web_app->ui.progress) : "";
    web_app->shared_clock = web_app->ui.progress.clock;
    web_app->loop->Wake();
    return web_app->returned_string.c_str();
}

// Whether the student has finished any lesson, also one of a lecturer.
EMSCRIPTEN_KEEPALIVE bool has_finished_lesson() {
    return std::ranges::any_of(web_app->ui.progress.places,
                               [](const auto& each) { return each.second.page == 0; });
}

// The browser denied clipboard access, so remove the "copied" message.
EMSCRIPTEN_KEEPALIVE void copy_failed() {
    web_app->ui.toast_text.clear();
    web_app->loop->Wake();
}

// The same for an image. Unlike the page's own notice, a toast is also shown in a dialog.
EMSCRIPTEN_KEEPALIVE void copy_image_failed() {
    web_app->ui.toast_text = raft::_("The browser did not copy the image. Save it instead.")
                                 .In(web_app->ui.settings.language);
    web_app->loop->Wake();
}

EMSCRIPTEN_KEEPALIVE void text(const char* typed) {
    web_app->loop->Wake();
    ImGui::GetIO().AddInputCharactersUTF8(typed);
}

EMSCRIPTEN_KEEPALIVE int wants_text() {
    return ImGui::GetIO().WantTextInput ? 1 : 0;
}

EMSCRIPTEN_KEEPALIVE void focus(int has_focus) {
    web_app->loop->Wake();
    ImGui::GetIO().AddFocusEvent(has_focus != 0);
}

// Saves now. Called when the page is hidden, since it may never be shown again.
EMSCRIPTEN_KEEPALIVE void save_now() {
    web_app->loop->Flush();
}

// Whether the browser's database currently fails to keep the program's files.
EMSCRIPTEN_KEEPALIVE void set_storage_fails(bool fails) {
    raft::LocalizedText error;
    if (fails) error = raft::_("the browser's storage is not responding");
    web_app->loop->SetStorageError(std::move(error));
}

// Whether the browser should ask before it closes the page.
EMSCRIPTEN_KEEPALIVE bool asks_before_quit() {
    const app::core::Workspace& workspace = web_app->workspace;
    // While the browser's storage fails, even a written file is only in memory.
    return app::shell::QuestionBeforeQuit(workspace, web_app->ui).has_value() ||
           (!workspace.save_error().empty() && workspace.autosaves().has_kept_any());
}

// Sets the clipboard text. Called before the frame in which ImGui sees the paste keys. Returns
// whether the state editor takes it: a phone pastes without keys, or with the editor's button.
EMSCRIPTEN_KEEPALIVE bool pasted(bool is_requested) {
    web_app->clipboard = PassedText("clipboard");
    if (CurrentScreen() != Screen::kStateEditor || !web_app->ui.dialogs.empty() ||
        !(is_requested || raft::verify::IsPastedTable(web_app->clipboard)))
        return false;
    web_app->loop->Wake();
    web_app->html_page().input.key = render::views::kPastedTableKey;
    return true;
}

// Returns the language code, such as "zh". Valid until another string is returned.
EMSCRIPTEN_KEEPALIVE const char* language() {
    web_app->returned_string =
        raft::Languages()[static_cast<std::size_t>(web_app->ui.settings.language)];
    return web_app->returned_string.c_str();
}

// Installs a translation, which is downloaded separately for a faster start. May be called before
// `main`.
EMSCRIPTEN_KEEPALIVE void load_translations(const char* code, const char* bytes,
                                            std::size_t length) {
    raft::LoadTranslationCatalog(code, std::string(bytes, length));
    if (web_app != nullptr) web_app->loop->Wake();
}

// Returns the text of an `HtmlPage::Part`, or null if it is the same as at the last call.
EMSCRIPTEN_KEEPALIVE const char* take_html(std::size_t part) {
    const std::string& text = web_app->html_page().parts.at(part);
    std::string& sent = web_app->sent_html.at(part);
    return text == sent ? nullptr : (sent = text).c_str();
}

// The user has operated the HTML control with this key. `value` is the text of a field.
EMSCRIPTEN_KEEPALIVE void operate(const char* key, const char* value) {
    web_app->loop->Wake();
    // Each input gets a frame of its own.
    web_app->loop->input_sequencer().BeforePress();
    web_app->html_page().input.key = key;
    web_app->html_page().input.value = value;
}

// Returns new screen reader announcements, one per line. Valid until another string is returned.
EMSCRIPTEN_KEEPALIVE const char* take_announcements() {
    web_app->returned_string = std::exchange(web_app->html_page().announcements, {});
    return web_app->returned_string.c_str();
}

// Returns the last command, such as "crash S3". Valid until another string is returned.
EMSCRIPTEN_KEEPALIVE const char* last_command() {
    web_app->returned_string = web_app->workspace.run().document().last_command();
    return web_app->returned_string.c_str();
}

// Executes a command from an embedding page and returns the response as `raftarium drive` would.
// Valid until another string is returned.
EMSCRIPTEN_KEEPALIVE const char* answer(const char* line) {
    web_app->loop->Wake();
    // Finish earlier work first.
    web_app->workspace.FinishWork();
    app::core::JsonDriver drive(
        web_app->workspace.run().history(),
        [](const raft::sim::Command& command) { return web_app->workspace.Do(command); });
    web_app->returned_string = app::ToJsonLine(drive.Answer(line));
    return web_app->returned_string.c_str();
}

// See `WebApp::OpenView`.
EMSCRIPTEN_KEEPALIVE void open_view(const char* link) {
    web_app->OpenView(link);
    web_app->loop->Wake();
    // Some panels are laid out from the previous frame, so run hidden frames before the first one.
    web_app->loop->input_sequencer().BeforePress();
    web_app->loop->input_sequencer().BeforePress();
}

// Returns the state of the view. Valid until another string is returned.
EMSCRIPTEN_KEEPALIVE const char* suspend_view() {
    web_app->returned_string = web_app->SuspendView();
    return web_app->returned_string.c_str();
}

// Takes a clicker's step. Returns false if the view has no further step in that direction.
EMSCRIPTEN_KEEPALIVE bool step_view(int forward) {
    web_app->ui.is_screen_blank = false;
    if (CurrentScreen() != Screen::kRun) return false;
    web_app->ui.toast_text.clear();
    web_app->ui.picture.selected_target = {};
    // Discard the time since the last frame, which would cut the animation short.
    web_app->loop->Draw();
    web_app->loop->Wake();
    return forward != 0 ? app::core::ClickForward(web_app->workspace, web_app->view_link,
                                                  web_app->view_start)
                        : app::core::ClickBack(web_app->workspace, web_app->view_start);
}

// Whether a text field, menu, dialog or screen other than the start page is open, which needs the
// arrow keys, Space and Escape.
EMSCRIPTEN_KEEPALIVE bool needs_keys() {
    const render::views::UiState& ui = web_app->ui;
    return ImGui::GetIO().WantTextInput || ui.picture.menu_popup_opened || ui.pointer_zoom > 1 ||
           !ui.dialogs.empty() ||
           (CurrentScreen() != Screen::kRun && CurrentScreen() != Screen::kStart);
}

// Opens a file that JavaScript has written to the virtual file system.
EMSCRIPTEN_KEEPALIVE void dropped(const char* path) {
    web_app->loop->QueueDroppedFile(path);
}
}

int main(int argc, char** argv) {
    const auto argument = [&](int i) { return std::string(i < argc ? argv[i] : ""); };
    web_app = new WebApp({argument(1), argument(2)});
    web_app->Begin();
    return 0;
}
