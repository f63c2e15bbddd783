// Tests which OpenGL drivers count as emulated. tests/screen/renderers_test.sh tests the pictures.
#include "app/desktop/software_renderer.h"

#include <doctest/doctest.h>

namespace app::software_renderer_test {

TEST_CASE("software renderer: it replaces drivers that run on the CPU, and no others") {
    for (const char* name : {"llvmpipe (LLVM 15.0.6, 256 bits)", "softpipe",
                             "virgl (LLVMPIPE (LLVM 15.0.6, 256 bits))", "Apple Software Renderer",
                             "D3D12 (Microsoft Basic Render Driver)"})
        CHECK_MESSAGE(desktop::IsEmulatedGpu(name), name);
    for (const char* name :
         {"Mesa Intel(R) UHD Graphics 620 (KBL GT2)", "NVIDIA GeForce GTX 1060/PCIe/SSE2",
          "Apple M1", "AMD Radeon Graphics (renoir, LLVM 15.0.6, DRM 3.49)",
          "SVGA3D; build: RELEASE; LLVM;"})
        CHECK_MESSAGE(!desktop::IsEmulatedGpu(name), name);
}

}  // namespace app::software_renderer_test
