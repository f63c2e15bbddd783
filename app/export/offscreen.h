// Headless rendering: draws the UI offscreen with EGL, and writes PNG files.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "app/os/result.h"
#include "app/session/session.h"
#include "render/views/ui_state.h"

namespace app::exports {

namespace views = render::views;

// ---- PNG files ----

// An RGBA image: rows from top to bottom, four bytes per pixel.
struct Image {
    std::size_t width = 0;
    std::size_t height = 0;
    std::vector<std::uint8_t> pixels{};
};

// Writes `image` as an RGB PNG, dropping alpha. It uses compression level 3 without filtering,
// which is six times faster than the default and barely larger for drawings. `mark`, if not null,
// is stored as a comment of at most 63 bytes.
[[nodiscard]] Result<Done> WritePng(const Image& image, const std::string& path,
                                    const char* mark = nullptr);

// ---- Offscreen rendering ----

struct PixelSize {
    int width = 0;
    int height = 0;

    bool operator==(const PixelSize&) const = default;
};

// Runs the whole UI in an offscreen framebuffer, for any number of frames.
class OffscreenRenderer {
  public:
    // Returns an error if OpenGL 3.3 is not available without a display.
    static Result<std::unique_ptr<OffscreenRenderer>> Make(PixelSize size);
    ~OffscreenRenderer();
    OffscreenRenderer(const OffscreenRenderer&) = delete;
    OffscreenRenderer& operator=(const OffscreenRenderer&) = delete;

    // Runs one frame, `real` after the previous one, and applies its intents. Nothing is
    // rasterized.
    void Frame(session::Session& session, views::UiState& ui, raft::sim::Micros real = 0);
    // Rasterizes the last frame and returns its pixels.
    [[nodiscard]] Image Picture() const;

  private:
    struct Parts;
    explicit OffscreenRenderer(std::unique_ptr<Parts> parts);

    std::unique_ptr<Parts> parts_;
};

// Returns a screenshot of the session in its current state. No time passes.
Result<Image> DrawOffscreen(session::Session& session, views::UiState& ui, PixelSize size);

}  // namespace app::exports
