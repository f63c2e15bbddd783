// Keeps a copy of the rasterizer's image in a texture, and copies that to the window.

#include "app/desktop/software_renderer.h"

#include <glad/gl.h>
#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "app/export/images/headless_imgui.h"
#include "app/export/images/rasterizer.h"
#include "imgui.h"
#include "raft/base/text.h"

namespace app::desktop {

namespace {

class SoftwareFramebuffer {
  public:
    SoftwareFramebuffer() {
        glGenTextures(1, &texture_);
        glGenFramebuffers(1, &framebuffer_);
    }

    // Like ImGui's OpenGL backend, this calls each callback of the draw data when the window's
    // framebuffer holds all that precedes it. A recording captures its frames in that way.
    void Draw(exports::PixelSize size) {
        if (!rasterizer_ || rasterizer_->image().size != size) Resize(size);
        exports::AcknowledgeTextures();
        const ImDrawData& data = *ImGui::GetDrawData();
        for (const ImDrawList* list : data.CmdLists) {
            for (const ImDrawCmd& command : list->CmdBuffer) {
                if (command.UserCallback == nullptr) continue;
                rasterizer_->Draw(data, &command);
                CopyToWindow();
                command.UserCallback(list, &command);
            }
        }
        rasterizer_->Draw(data);
        CopyToWindow();
    }

  private:
    // The layout of `exports::Rgb`. It is also that of most windows, so the driver only copies.
    static constexpr GLenum kFormat = GL_BGRA;
    static constexpr GLenum kType = GL_UNSIGNED_INT_8_8_8_8_REV;

    void Resize(exports::PixelSize size) {
        rasterizer_.emplace(size);
        glBindTexture(GL_TEXTURE_2D, texture_);
        // With GL_RGBA, Mesa stores the texture in this layout. With GL_RGBA8 it does not, and each
        // copy to the window runs a shader: see findings/mesa-sized-texture-slows-blit.sh.
        glTexImage2D(GL_TEXTURE_2D, 0, GL_RGBA, size.width, size.height, 0, kFormat, kType,
                     nullptr);
        glBindFramebuffer(GL_READ_FRAMEBUFFER, framebuffer_);
        glFramebufferTexture2D(GL_READ_FRAMEBUFFER, GL_COLOR_ATTACHMENT0, GL_TEXTURE_2D, texture_,
                               0);
    }

    void CopyToTexture(const exports::PixelRect& rect) const {
        // The image's alpha is 0, which some compositors would show as transparent.
        const auto make_opaque = [](exports::Rgb color) { return color | 0xFF000000U; };
        const exports::Image& image = rasterizer_->image();
        const int width = rect.right - rect.left;
        const int height = rect.bottom - rect.top;
        std::vector<std::uint32_t> pixels(static_cast<std::size_t>(width) *
                                          static_cast<std::size_t>(height));
        std::uint32_t* next = pixels.data();
        for (int y = rect.top; y < rect.bottom; ++y) {
            const exports::Rgb* const row = &image.pixels[image.IndexOf(rect.left, y)];
            next = std::transform(row, row + width, next, make_opaque);
        }
        glBindTexture(GL_TEXTURE_2D, texture_);
        glTexSubImage2D(GL_TEXTURE_2D, 0, rect.left, rect.top, width, height, kFormat, kType,
                        pixels.data());
    }

    void CopyToWindow() const {
        for (const exports::PixelRect& rect : rasterizer_->damaged_rects()) CopyToTexture(rect);
        // All of the window is copied, because its contents are undefined after a swap. OpenGL
        // counts its rows from the bottom.
        const auto [width, height] = rasterizer_->image().size;
        glBindFramebuffer(GL_READ_FRAMEBUFFER, framebuffer_);
        glBlitFramebuffer(0, 0, width, height, 0, height, width, 0, GL_COLOR_BUFFER_BIT,
                          GL_NEAREST);
        glBindFramebuffer(GL_READ_FRAMEBUFFER, 0);  // For `shell::ReadFramebuffer`.
    }

    std::optional<exports::Rasterizer> rasterizer_{};  // Set from the first frame on.
    GLuint texture_ = 0;
    GLuint framebuffer_ = 0;  // Makes `texture_` the source of a copy.
};

}  // namespace

bool IsEmulatedGpu(std::string_view renderer_name) {
    // `requestGpu` in app/web/load.js has the same list.
    constexpr std::array kEmulators{"llvmpipe", "softpipe", "swiftshader", "software",
                                    "basic render"};
    const std::string name = raft::ToLower(renderer_name);
    return std::ranges::any_of(
        kEmulators, [&](const char* emulator) { return name.find(emulator) != std::string::npos; });
}

shell::SoftwareRenderer MakeSoftwareRenderer() {
    return [framebuffer = std::make_shared<SoftwareFramebuffer>()](int width, int height) {
        framebuffer->Draw({width, height});
    };
}

}  // namespace app::desktop
