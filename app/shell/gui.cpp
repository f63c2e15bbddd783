// Loads the embedded fonts, and sets up ImGui's renderer.

#include "app/shell/gui.h"

#include <limits>
#include <string>
#include <string_view>
#include <utility>

#ifdef __EMSCRIPTEN__
#include <GLES3/gl3.h>
#else
#include <glad/gl.h>
#endif

#include "app/core/scripts/assets.h"
#include "app/os/terminal.h"
#include "imgui_impl_opengl3.h"

namespace app::shell {

namespace {

#ifdef __EMSCRIPTEN__
constexpr const char* kGlslVersion = "#version 300 es";
#else
constexpr const char* kGlslVersion = "#version 330 core";
#endif

// The default font size at scale 1.
constexpr float kFontSize = 15;

// Line heights in ems. ImGui sizes fonts by line height (ascender to descender), so these ratios
// are needed to give Chinese and Latin text the same em size.
constexpr float kInterLineHeight = 1.2102F;
constexpr float kSerifLineHeight = 1.1074F;
constexpr float kMonoLineHeight = 1.32F;

MergeGlyphs merge_fallback_glyphs = nullptr;

// Returns null if the font is not embedded. A `merged` font supplies the glyphs that the previously
// added font lacks.
ImFont* AddFont(std::string_view path, float size, bool merged = false) {
    const auto bytes = core::FindAsset(path);
    if (!bytes || bytes->size() > std::numeric_limits<int>::max()) {
        LogDebug(std::string("built without ") + std::string(path));
        return nullptr;
    }
    ImFontConfig config;
    config.FontDataOwnedByAtlas = false;  // The data is embedded in the executable.
    config.MergeMode = merged;
    // ImGui takes a non-const pointer but does not write through it.
    void* data = const_cast<char*>(bytes->data());
    return ImGui::GetIO().Fonts->AddFontFromMemoryTTF(data, static_cast<int>(bytes->size()), size,
                                                      &config);
}

// Adds fallbacks for Chinese and for mathematical symbols to the last font, which has `size` and
// the line height `line_height` (in ems).
void MergeFallbacks(float size, float line_height, bool bold) {
    if (merge_fallback_glyphs != nullptr) return merge_fallback_glyphs(1 / line_height, bold);
    constexpr float kChineseLineHeight = 1.448F;
    AddFont(bold ? "fonts/NotoSansSC-Bold.otf" : "fonts/NotoSansSC-Regular.otf",
            size * kChineseLineHeight / line_height, true);
    AddFont("fonts/Mono-Regular.ttf", size * kMonoLineHeight / line_height, true);
}

}  // namespace

void SetFallbackGlyphs(MergeGlyphs merge) {
    merge_fallback_glyphs = merge;
}

render::UiFonts LoadFonts(float scale, bool serif) {
    const float size = kFontSize * scale;
    render::UiFonts fonts;
    const float line_height = serif ? kSerifLineHeight : kInterLineHeight;
    // Glyphs that the serif font lacks come from Inter.
    const auto add = [&](const char* name, const char* serif_name) {
        ImFont* const font = serif ? AddFont(serif_name, size) : nullptr;
        if (font == nullptr) return AddFont(name, size);
        AddFont(name, size * kInterLineHeight / line_height, true);
        return font;
    };
    fonts.regular = add("fonts/Inter-Regular.ttf", "fonts/Serif-Regular.ttf");
    if (fonts.regular == nullptr) ImGui::GetIO().Fonts->AddFontDefault();
    MergeFallbacks(size, line_height, false);
    fonts.semibold = add("fonts/Inter-SemiBold.ttf", "fonts/Serif-Bold.ttf");
    if (fonts.semibold != nullptr) MergeFallbacks(size, line_height, true);
    fonts.mono = AddFont("fonts/Mono-Regular.ttf", size);
    if (fonts.mono != nullptr) MergeFallbacks(size, kMonoLineHeight, false);
    return fonts;
}

Gui::Gui(float scale, SoftwareRenderer software_renderer)
    : software_renderer_(std::move(software_renderer)), context_(ImGui::CreateContext()) {
    IMGUI_CHECKVERSION();
    const ImguiContextScope scope(context_);
    ImGuiIO& io = ImGui::GetIO();
    io.IniFilename = nullptr;  // Do not write imgui.ini into the user's directory.
    io.LogFilename = nullptr;
    if (software_renderer_) {
        io.BackendFlags |= ImGuiBackendFlags_RendererHasTextures;
        io.Fonts->TexDesiredFormat = ImTextureFormat_Alpha8;
    }
    fonts_ = LoadFonts(scale);
    ok_ = software_renderer_ || ImGui_ImplOpenGL3_Init(kGlslVersion);
}

Gui::~Gui() {
    if (ok_ && !software_renderer_) {
        const ImguiContextScope scope(context_);
        ImGui_ImplOpenGL3_Shutdown();
    }
    ImGui::DestroyContext(context_);
}

void Gui::NewFrame() {
    if (!software_renderer_) ImGui_ImplOpenGL3_NewFrame();
    ImGui::NewFrame();
}

void Gui::Draw(int width, int height) {
    if (software_renderer_) return software_renderer_(width, height);
    glViewport(0, 0, width, height);
    glClearColor(0, 0, 0, 1);
    glClear(GL_COLOR_BUFFER_BIT);
    ImGui_ImplOpenGL3_RenderDrawData(ImGui::GetDrawData());
}

std::vector<std::uint8_t> ReadFramebuffer(int width, int height) {
    std::vector<std::uint8_t> bytes(4 * static_cast<std::size_t>(width) *
                                    static_cast<std::size_t>(height));
    glReadPixels(0, 0, width, height, GL_RGBA, GL_UNSIGNED_BYTE, bytes.data());
    return bytes;
}

}  // namespace app::shell
