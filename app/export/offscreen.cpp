// Offscreen rendering with a headless EGL context, and PNG output with libpng.

#include "app/export/offscreen.h"

#include <glad/egl.h>
#include <glad/gl.h>
#include <png.h>
#include <array>
#include <cstddef>
#include <cstdio>
#include <cstring>
#include <utility>

#include "app/export/figure_files.h"
#include "app/os/files.h"
#include "app/session/frame.h"
#include "imgui.h"
#include "render/views/layout.h"

namespace app::exports {

namespace {

// ---- PNG files ----

void AppendBytes(png_structp png, png_bytep bytes, std::size_t size) {
    static_cast<std::string*>(png_get_io_ptr(png))
        ->append(reinterpret_cast<const char*>(bytes), size);
}

// libpng's default flush callback would treat the string as a FILE.
void FlushNothing(png_structp /*png*/) {}

// libpng reports errors by longjmp to this function, so its locals must not need destructors.
bool WriteRows(png_structp png, png_infop info, std::string* file, const Image& image,
               png_byte* row, const char* mark) {
    // NOLINTNEXTLINE(cert-err52-cpp): libpng knows no other way.
    if (setjmp(png_jmpbuf(png)) != 0) return false;
    png_set_write_fn(png, file, AppendBytes, FlushNothing);
    png_set_compression_level(png, 3);
    png_set_filter(png, PNG_FILTER_TYPE_BASE, PNG_FILTER_NONE);
    png_set_IHDR(png, info, static_cast<png_uint_32>(image.width),
                 static_cast<png_uint_32>(image.height), 8, PNG_COLOR_TYPE_RGB, PNG_INTERLACE_NONE,
                 PNG_COMPRESSION_TYPE_DEFAULT, PNG_FILTER_TYPE_DEFAULT);
    png_text comment{};
    std::array<char, 8> key{"Comment"};
    std::array<char, 64> text{};
    if (mark != nullptr) {
        std::snprintf(text.data(), text.size(), "%s", mark);
        comment.compression = PNG_TEXT_COMPRESSION_NONE;
        comment.key = key.data();
        comment.text = text.data();
        png_set_text(png, info, &comment, 1);
    }
    png_write_info(png, info);
    for (std::size_t y = 0; y < image.height; ++y) {
        const std::uint8_t* from = &image.pixels[y * image.width * 4];
        for (std::size_t x = 0; x < image.width; ++x) std::memcpy(&row[x * 3], &from[x * 4], 3);
        png_write_row(png, row);
    }
    png_write_end(png, info);
    return true;
}

// ---- Offscreen rendering ----

Error CannotDraw(const std::string& why) {
    return Error{raft::FormatText(_("cannot render without a display: {why}"), {{"why", why}})};
}

EGLDisplay FindDisplay() {
    // Use the EXT function: EGL 1.5's is loaded only after a display has been opened.
    if (GLAD_EGL_EXT_platform_base != 0 && eglGetPlatformDisplayEXT != nullptr) {
        EGLDisplay display =
            eglGetPlatformDisplayEXT(EGL_PLATFORM_SURFACELESS_MESA, EGL_DEFAULT_DISPLAY, nullptr);
        if (display != EGL_NO_DISPLAY) return display;
        // Drivers other than Mesa's offer their devices instead.
        EGLDeviceEXT device = nullptr;
        EGLint count = 0;
        const bool found = eglQueryDevicesEXT != nullptr &&
                           eglQueryDevicesEXT(1, &device, &count) == EGL_TRUE && count > 0;
        if (found) {
            display = eglGetPlatformDisplayEXT(EGL_PLATFORM_DEVICE_EXT, device, nullptr);
            if (display != EGL_NO_DISPLAY) return display;
        }
    }
    return eglGetDisplay == nullptr ? EGL_NO_DISPLAY : eglGetDisplay(EGL_DEFAULT_DISPLAY);
}

EGLContext MakeContext(EGLDisplay display) {
    const EGLint config_wants[] = {EGL_SURFACE_TYPE, 0, EGL_RENDERABLE_TYPE, EGL_OPENGL_BIT,
                                   EGL_NONE};
    EGLConfig config = nullptr;
    EGLint count = 0;
    const bool chosen =
        eglChooseConfig(display, config_wants, &config, 1, &count) == EGL_TRUE && count > 0;
    if (!chosen) return EGL_NO_CONTEXT;
    const EGLint wants[] = {EGL_CONTEXT_MAJOR_VERSION,
                            3,
                            EGL_CONTEXT_MINOR_VERSION,
                            3,
                            EGL_CONTEXT_OPENGL_PROFILE_MASK,
                            EGL_CONTEXT_OPENGL_CORE_PROFILE_BIT,
                            EGL_NONE};
    return eglCreateContext(display, config, EGL_NO_CONTEXT, wants);
}

// Reads the framebuffer and flips it, since OpenGL's rows run from bottom to top.
Image ReadPixels(PixelSize size) {
    Image image;
    image.width = static_cast<std::size_t>(size.width);
    image.height = static_cast<std::size_t>(size.height);
    const std::size_t row = image.width * 4;
    std::vector<std::uint8_t> upside_down(row * image.height);
    glPixelStorei(GL_PACK_ALIGNMENT, 1);
    glReadPixels(0, 0, size.width, size.height, GL_RGBA, GL_UNSIGNED_BYTE, upside_down.data());
    image.pixels.resize(upside_down.size());
    for (std::size_t y = 0; y < image.height; ++y) {
        std::memcpy(&image.pixels[y * row], &upside_down[(image.height - 1 - y) * row], row);
    }
    return image;
}

float SuggestedScaleOf(PixelSize size) {
    return views::SuggestedScale({static_cast<float>(size.width), static_cast<float>(size.height)});
}

}  // namespace

// An OpenGL framebuffer backed by an RGBA texture.
class Framebuffer {
  public:
    explicit Framebuffer(PixelSize size) {
        glGenFramebuffers(1, &framebuffer_);
        glBindFramebuffer(GL_FRAMEBUFFER, framebuffer_);
        glGenTextures(1, &texture_);
        glBindTexture(GL_TEXTURE_2D, texture_);
        glTexImage2D(GL_TEXTURE_2D, 0, GL_RGBA8, size.width, size.height, 0, GL_RGBA,
                     GL_UNSIGNED_BYTE, nullptr);
        glFramebufferTexture2D(GL_FRAMEBUFFER, GL_COLOR_ATTACHMENT0, GL_TEXTURE_2D, texture_, 0);
    }
    ~Framebuffer() {
        glBindFramebuffer(GL_FRAMEBUFFER, 0);
        glDeleteTextures(1, &texture_);
        glDeleteFramebuffers(1, &framebuffer_);
    }
    Framebuffer(const Framebuffer&) = delete;
    Framebuffer& operator=(const Framebuffer&) = delete;

    [[nodiscard]] bool ok() const {
        return glCheckFramebufferStatus(GL_FRAMEBUFFER) == GL_FRAMEBUFFER_COMPLETE;
    }

  private:
    GLuint framebuffer_ = 0;
    GLuint texture_ = 0;
};

// An OpenGL 3.3 context without a window.
class OffscreenContext {
  public:
    static Result<std::unique_ptr<OffscreenContext>> Make() {
        if (gladLoaderLoadEGL(EGL_NO_DISPLAY) == 0) {
            return CannotDraw("libEGL is missing (on Debian, install libegl1 and libgl1-mesa-dri)");
        }
        EGLDisplay display = FindDisplay();
        if (display == EGL_NO_DISPLAY || eglInitialize == nullptr ||
            eglInitialize(display, nullptr, nullptr) == EGL_FALSE) {
            return CannotDraw("EGL found no graphics driver (on Debian, install libgl1-mesa-dri)");
        }
        std::unique_ptr<OffscreenContext> made(new OffscreenContext);
        made->display_ = display;
        if (gladLoaderLoadEGL(display) == 0 || eglBindAPI == nullptr ||
            eglBindAPI(EGL_OPENGL_API) == EGL_FALSE) {
            return CannotDraw("EGL does not support OpenGL");
        }
        EGLContext context = MakeContext(display);
        if (context == EGL_NO_CONTEXT) return CannotDraw("OpenGL 3.3 is not available");
        made->context_ = context;
        if (eglMakeCurrent(display, EGL_NO_SURFACE, EGL_NO_SURFACE, context) == EGL_FALSE) {
            return CannotDraw("EGL does not support rendering without a surface");
        }
        if (gladLoadGL(reinterpret_cast<GLADloadfunc>(eglGetProcAddress)) == 0) {
            return CannotDraw("some OpenGL 3.3 functions are missing");
        }
        return made;
    }
    ~OffscreenContext() {
        if (display_ == nullptr) return;
        eglMakeCurrent(display_, EGL_NO_SURFACE, EGL_NO_SURFACE, EGL_NO_CONTEXT);
        if (context_ != nullptr) eglDestroyContext(display_, context_);
        eglTerminate(display_);
    }
    OffscreenContext(const OffscreenContext&) = delete;
    OffscreenContext& operator=(const OffscreenContext&) = delete;

  private:
    OffscreenContext() = default;

    EGLDisplay display_ = nullptr;
    EGLContext context_ = nullptr;
};

Result<Done> WritePng(const Image& image, const std::string& path, const char* mark) {
    std::string file;
    png_structp png = png_create_write_struct(PNG_LIBPNG_VER_STRING, nullptr, nullptr, nullptr);
    png_infop info = png == nullptr ? nullptr : png_create_info_struct(png);
    std::vector<png_byte> row(image.width * 3);
    const bool drawn = info != nullptr && WriteRows(png, info, &file, image, row.data(), mark);
    png_destroy_write_struct(&png, &info);
    if (!drawn) return Error{"cannot write " + path + ": libpng ran out of memory"};
    return WriteFileAtomically(path, file);
}

struct OffscreenRenderer::Parts {
    PixelSize size{};
    std::unique_ptr<OffscreenContext> context{};
    std::unique_ptr<Framebuffer> framebuffer{};
    std::unique_ptr<session::Gui> gui{};
    session::Platform platform = DesktopPlatform();

    // Destroy in dependency order, the context last.
    ~Parts() {
        gui.reset();
        framebuffer.reset();
    }
};

OffscreenRenderer::OffscreenRenderer(std::unique_ptr<Parts> parts) : parts_(std::move(parts)) {}
OffscreenRenderer::~OffscreenRenderer() = default;

Result<std::unique_ptr<OffscreenRenderer>> OffscreenRenderer::Make(PixelSize size) {
    auto parts = std::make_unique<Parts>();
    auto context = OffscreenContext::Make();
    if (!context.ok()) return Error{context.error()};
    parts->size = size;
    parts->context = std::move(context.value());
    parts->framebuffer = std::make_unique<Framebuffer>(size);
    if (!parts->framebuffer->ok())
        return CannotDraw("the image is too large for the graphics driver");
    parts->gui = std::make_unique<session::Gui>(SuggestedScaleOf(size));
    if (!parts->gui->ok()) return CannotDraw("the shaders failed to compile");
    return std::unique_ptr<OffscreenRenderer>(new OffscreenRenderer(std::move(parts)));
}

void OffscreenRenderer::Frame(session::Session& session, views::UiState& ui,
                              raft::sim::Micros real) {
    const PixelSize size = parts_->size;
    ui.scale = SuggestedScaleOf(size) * ui.size_factor;
    ImGuiIO& io = ImGui::GetIO();
    io.DisplaySize = {static_cast<float>(size.width), static_cast<float>(size.height)};
    io.DeltaTime = real > 0 ? static_cast<float>(real) / raft::sim::kSecond : 1.0F / 60;
    parts_->gui->NewFrame();
    session::RunFrame(session, ui, parts_->gui->fonts(), parts_->platform, real);
    ImGui::Render();
    parts_->gui->SkipDrawing();
}

Image OffscreenRenderer::Picture() const {
    parts_->gui->Draw(parts_->size.width, parts_->size.height);
    return ReadPixels(parts_->size);
}

Result<Image> DrawOffscreen(session::Session& session, views::UiState& ui, PixelSize size) {
    auto screen = OffscreenRenderer::Make(size);
    if (!screen.ok()) return Error{screen.error()};
    // The layout, such as the number of log columns, settles in the second frame.
    constexpr int kPictures = 3;
    for (int i = 0; i < kPictures; ++i) screen.value()->Frame(session, ui);
    return screen.value()->Picture();
}

}  // namespace app::exports
