// A CPU renderer for Dear ImGui's triangle lists that redraws only what has changed.
//
// It draws screenshots and videos, and the window and the web app where there is no GPU. The cost
// of a frame grows with the area of the triangles that change, even if their pixels stay the same.
// A view should therefore not animate a large shape for longer than a transition.
#pragma once

#include <array>
#include <cstdint>
#include <span>
#include <vector>

#include "app/export/images/image.h"
#include "imgui.h"

namespace app::exports {

// Draws as ImGui's OpenGL backend does: over black, with one sample at the center of each pixel,
// bilinear texture filtering and alpha blending. ImGui's geometry contains its own anti-aliasing.
//
// The image is divided into tiles, and each tile has a hash of the triangles that may touch it, in
// drawing order. Only tiles whose hash has changed are redrawn. Barring a collision of 64-bit
// hashes, the result equals that of a complete redraw.
class Rasterizer {
  public:
    // One triangle of the draw data.
    struct Triangle {
        std::array<const ImDrawVert*, 3> vertices{};
        const ImTextureData* texture = nullptr;
        PixelRect bounds{};  // Within the clip rectangle and the image.
    };

    // REQUIRES: `size` is positive.
    explicit Rasterizer(PixelSize size);

    // Updates the image to show `data`. Its `DisplayPos` is the top left corner of the image, and
    // its `FramebufferScale` is the number of pixels per unit. If `end` is one of its commands,
    // only those before it are drawn. No callback is called.
    // REQUIRES: the textures are as `AcknowledgeTextures` leaves them.
    void Draw(const ImDrawData& data, const ImDrawCmd* end = nullptr);

    [[nodiscard]] const Image& image() const { return image_; }
    // The disjoint regions that the last `Draw` redrew, from top to bottom; the whole image after
    // the first. Their edges are at even coordinates or at the edge of the image.
    [[nodiscard]] std::span<const PixelRect> damaged_rects() const { return damage_; }

  private:
    // A vertex of the draw data, with the values that all its triangles need.
    struct Vertex {
        ImDrawVert pixel_vertex{};  // Its position is in pixels.
        int column = 0;             // Of the first pixel center at or after it, within the image.
        int row = 0;
        std::uint64_t hash = 0;
    };

    // Appends the visible triangles of `command` to `triangles_`, and adds them to `tile_hashes_`.
    // `command` is part of `list`, which is part of `data` and whose vertices start at `vertices`.
    void Collect(const ImDrawData& data, const ImDrawList& list, const ImDrawCmd& command,
                 const Vertex* vertices);
    // Compares `tile_hashes_` with `drawn_hashes_`, and sets `damage_` and `damage_start_by_row_`.
    void FindDamage();

    Image image_;
    int tile_columns_;
    int tile_rows_;
    std::vector<Vertex> vertices_{};  // Of all draw lists.
    std::vector<Triangle> triangles_{};
    std::vector<std::uint64_t> tile_hashes_{};   // By tile, row by row.
    std::vector<std::uint64_t> drawn_hashes_{};  // Those that `image_` shows; empty at first.
    std::vector<PixelRect> damage_{};            // Horizontal runs of changed tiles.
    // For each row of tiles and for the end, the index of its first run in `damage_`.
    std::vector<std::size_t> damage_start_by_row_{};
};

}  // namespace app::exports
