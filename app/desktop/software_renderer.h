// Draws a window on the CPU, for machines on which OpenGL is only emulated.
#pragma once

#include <string_view>

#include "app/shell/gui.h"

namespace app::desktop {

// Whether `renderer_name`, the value of GL_RENDERER, names a driver that runs on the CPU.
[[nodiscard]] bool IsEmulatedGpu(std::string_view renderer_name);

// Returns a renderer that draws with `exports::Rasterizer`, and uses OpenGL only to copy the result
// to the window's framebuffer. An emulated GPU would shade every pixel of every frame, whereas the
// rasterizer redraws only those that have changed.
// REQUIRES: the same OpenGL context is current now and in each call. The renderer's texture and
// framebuffer live as long as that context.
[[nodiscard]] shell::SoftwareRenderer MakeSoftwareRenderer();

}  // namespace app::desktop
