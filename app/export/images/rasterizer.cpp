// Scanline rasterization of triangles, and damage tracking by tiles.

#include "app/export/images/rasterizer.h"

#include <algorithm>
#include <bit>
#include <cstddef>
#include <utility>

#include "raft/base/check.h"

namespace app::exports {

namespace {

constexpr int kTileSize = 16;  // In pixels.

// ---- Pixels ----

// Returns the first pixel whose center is at or after `position`, limited to [`low`, `high`]. NaN
// gives `low`. REQUIRES: 0 <= `low` <= `high`.
int FirstPixelFrom(double position, int low, int high) {
    const double edge = position - 0.5;
    if (!(edge > low)) return low;
    if (edge >= high) return high;
    const int whole = static_cast<int>(edge);
    return whole < edge ? whole + 1 : whole;
}

// Like `FirstPixelFrom`, for rows. A pixel center that lies exactly on a horizontal edge belongs to
// the shape above it, as it does in the window, where OpenGL's y axis points up.
int FirstRowFrom(double position, int low, int high) {
    return FirstPixelFrom(position + 1e-9, low, high);
}

// Converts `point` from the coordinates of `data` to pixels.
ImVec2 ToPixels(const ImDrawData& data, ImVec2 point) {
    return {(point.x - data.DisplayPos.x) * data.FramebufferScale.x,
            (point.y - data.DisplayPos.y) * data.FramebufferScale.y};
}

// Returns `source` over `target`, rounded to nearest. `alpha` is in [0, 255].
Rgb BlendOver(Rgb source, Rgb target, std::uint32_t alpha) {
    // Each channel gets 16 bits of one word.
    const auto spread = [](std::uint64_t color) { return (color | color << 24U) & 0xFF00FF00FFU; };
    std::uint64_t sum = spread(source) * alpha + spread(target) * (255 - alpha) + 0x8000800080U;
    sum = (sum + (sum >> 8U & 0xFF00FF00FFU)) >> 8U & 0xFF00FF00FFU;  // Divides by 255.
    return static_cast<Rgb>(sum | sum >> 24U) & 0xFFFFFFU;
}

// Rounds to the nearest value in [0, 255]. NaN gives 0.
std::uint32_t RoundToByte(float value) {
    // NOLINTNEXTLINE(bugprone-incorrect-roundings): the value is positive, and lround is slow.
    return value > 0 ? static_cast<std::uint32_t>(static_cast<int>(std::min(value, 255.0F) + 0.5F))
                     : 0;
}

// Returns the bilinearly filtered alpha at (`u`, `v`), in [0, 1]. Coordinates are clamped.
float SampleAlpha(const ImTextureData& texture, float u, float v) {
    // Returns the first of two neighboring texels, and the weight of the second.
    const auto locate = [](float coordinate, int size) {
        const float last = static_cast<float>(size - 1);
        const float at = std::min(std::max(0.0F, coordinate * (last + 1) - 0.5F), last);
        const int texel = std::min(static_cast<int>(at), size - 2);
        return std::pair(texel, at - static_cast<float>(texel));
    };
    const auto [x, x_weight] = locate(u, texture.Width);
    const auto [y, y_weight] = locate(v, texture.Height);
    const auto interpolate_row = [weight = x_weight](const unsigned char* texels) {
        return static_cast<float>(texels[0]) + static_cast<float>(texels[1] - texels[0]) * weight;
    };
    const unsigned char* const row = texture.Pixels + std::ptrdiff_t{y} * texture.Width + x;
    const float upper = interpolate_row(row);
    return (upper + (interpolate_row(row + texture.Width) - upper) * y_weight) * (1.0F / 255);
}

// ---- Triangles ----

// Computes the colors of one triangle's pixels. A pixel's color depends only on its position, and
// not on the span that it is part of.
class TriangleShader {
  public:
    explicit TriangleShader(const Rasterizer::Triangle& triangle);

    // Blends the pixels `left` <= x < `right` of row `y` into `row`.
    void DrawSpan(Rgb* row, int y, int left, int right) const;

  private:
    // A vertex attribute as a linear function of the offset from `origin_`.
    struct Plane {
        float value = 0;
        float per_x = 0;
        float per_y = 0;

        [[nodiscard]] float At(float x, float y) const { return value + per_y * y + per_x * x; }
    };

    const ImTextureData& texture_;
    ImVec2 origin_;
    bool is_textured_ = false;   // Whether the texture coordinates vary.
    bool has_gradient_ = false;  // Whether red, green or blue varies.
    bool is_uniform_ = false;    // Whether all pixels have the same color and alpha.
    Rgb color_ = 0;              // Unless `has_gradient_`.
    float coverage_ = 1;         // The texture's alpha, unless `is_textured_`.
    Plane alpha_{};
    Plane u_{};
    Plane v_{};
    std::array<Plane, 3> rgb_{};
};

TriangleShader::TriangleShader(const Rasterizer::Triangle& triangle)
    : texture_(*triangle.texture), origin_(triangle.vertices[0]->pos) {
    const ImDrawVert& a = *triangle.vertices[0];
    const ImDrawVert& b = *triangle.vertices[1];
    const ImDrawVert& c = *triangle.vertices[2];
    const ImVec2 ab{b.pos.x - a.pos.x, b.pos.y - a.pos.y};
    const ImVec2 ac{c.pos.x - a.pos.x, c.pos.y - a.pos.y};
    const float determinant = ab.x * ac.y - ac.x * ab.y;
    const float inverse = determinant != 0 ? 1 / determinant : 0;
    const auto plane = [&](float at_a, float at_b, float at_c) {
        return Plane{at_a, ((at_b - at_a) * ac.y - (at_c - at_a) * ab.y) * inverse,
                     ((at_c - at_a) * ab.x - (at_b - at_a) * ac.x) * inverse};
    };
    const auto channel = [&](unsigned shift) {
        const auto channel_value = [=](ImU32 color) {
            return static_cast<float>(color >> shift & 0xFFU);
        };
        return plane(channel_value(a.col), channel_value(b.col), channel_value(c.col));
    };
    const ImU32 varying_bits = (a.col ^ b.col) | (a.col ^ c.col);
    is_textured_ = a.uv.x != b.uv.x || a.uv.y != b.uv.y || a.uv.x != c.uv.x || a.uv.y != c.uv.y;
    has_gradient_ = (varying_bits & ~IM_COL32_A_MASK) != 0;
    is_uniform_ = varying_bits == 0 && !is_textured_;
    alpha_ = channel(IM_COL32_A_SHIFT);
    if (is_textured_) {
        u_ = plane(a.uv.x, b.uv.x, c.uv.x);
        v_ = plane(a.uv.y, b.uv.y, c.uv.y);
    } else {
        coverage_ = SampleAlpha(texture_, a.uv.x, a.uv.y);
    }
    if (has_gradient_)
        rgb_ = {channel(IM_COL32_R_SHIFT), channel(IM_COL32_G_SHIFT), channel(IM_COL32_B_SHIFT)};
    color_ = (a.col >> IM_COL32_R_SHIFT & 0xFFU) << 16U |
             (a.col >> IM_COL32_G_SHIFT & 0xFFU) << 8U | (a.col >> IM_COL32_B_SHIFT & 0xFFU);
}

void TriangleShader::DrawSpan(Rgb* row, int y, int left, int right) const {
    if (is_uniform_) {
        const Rgb color = color_;
        const std::uint32_t alpha = RoundToByte(alpha_.value * coverage_);
        if (alpha == 255) return std::fill(row + left, row + right, color);
        for (int x = left; x < right; ++x) row[x] = BlendOver(color, row[x], alpha);
        return;
    }
    const float dy = static_cast<float>(y) + 0.5F - origin_.y;
    for (int x = left; x < right; ++x) {
        const float dx = static_cast<float>(x) + 0.5F - origin_.x;
        const float coverage =
            is_textured_ ? SampleAlpha(texture_, u_.At(dx, dy), v_.At(dx, dy)) : coverage_;
        const std::uint32_t alpha = RoundToByte(alpha_.At(dx, dy) * coverage);
        if (alpha == 0) continue;
        Rgb color = color_;
        if (has_gradient_) {
            color = 0;
            for (const Plane& channel : rgb_) color = color << 8U | RoundToByte(channel.At(dx, dy));
        }
        row[x] = BlendOver(color, row[x], alpha);
    }
}

// An edge of a triangle, directed downwards. Two triangles that share an edge therefore compute the
// same crossings, and each pixel on the edge belongs to exactly one of them.
class TriangleEdge {
  public:
    TriangleEdge(ImVec2 top, ImVec2 bottom)
        : top_(top),
          slope_(bottom.y > top.y ? (double{bottom.x} - top.x) / (double{bottom.y} - top.y) : 0) {}

    [[nodiscard]] double XAt(double y) const { return top_.x + (y - top_.y) * slope_; }

  private:
    ImVec2 top_;
    double slope_;
};

// Draws the parts of `triangle` that lie in `regions`.
void DrawTriangle(const Rasterizer::Triangle& triangle, std::span<const PixelRect> regions,
                  Image& image) {
    const PixelRect& bounds = triangle.bounds;
    const auto visible_part = [&](const PixelRect& region) {
        return PixelRect{std::max(region.left, bounds.left), std::max(region.top, bounds.top),
                         std::min(region.right, bounds.right),
                         std::min(region.bottom, bounds.bottom)};
    };
    if (std::ranges::all_of(regions, &PixelRect::empty, visible_part)) return;

    ImVec2 top = triangle.vertices[0]->pos;
    ImVec2 middle = triangle.vertices[1]->pos;
    ImVec2 bottom = triangle.vertices[2]->pos;
    if (middle.y < top.y) std::swap(top, middle);
    if (bottom.y < middle.y) std::swap(middle, bottom);
    if (middle.y < top.y) std::swap(top, middle);
    const TriangleEdge long_edge(top, bottom);
    const TriangleEdge upper_edge(top, middle);
    const TriangleEdge lower_edge(middle, bottom);
    const TriangleShader shader(triangle);
    for (const PixelRect& region : regions) {
        const PixelRect part = visible_part(region);
        if (part.empty()) continue;
        for (int y = part.top; y < part.bottom; ++y) {
            const double center = y + 0.5;
            const TriangleEdge& short_edge = center <= middle.y ? upper_edge : lower_edge;
            const int long_edge_x = FirstPixelFrom(long_edge.XAt(center), part.left, part.right);
            const int short_edge_x = FirstPixelFrom(short_edge.XAt(center), part.left, part.right);
            if (long_edge_x == short_edge_x) continue;
            shader.DrawSpan(&image.pixels[image.IndexOf(0, y)], y,
                            std::min(long_edge_x, short_edge_x),
                            std::max(long_edge_x, short_edge_x));
        }
    }
}

// ---- Hashing ----

// Adds `value` to `hash`. The result depends on the order of the values.
std::uint64_t MixHash(std::uint64_t hash, std::uint64_t value) {
    hash = (hash ^ value) * 0x9E3779B97F4A7C15U;
    return hash ^ hash >> 32U;
}

std::uint64_t HashVertex(const ImDrawVert& vertex) {
    const auto bits = [](ImVec2 pair) {
        return std::uint64_t{std::bit_cast<std::uint32_t>(pair.x)} << 32U |
               std::bit_cast<std::uint32_t>(pair.y);
    };
    return MixHash(MixHash(MixHash(1, vertex.col), bits(vertex.pos)), bits(vertex.uv));
}

}  // namespace

Rasterizer::Rasterizer(PixelSize size)
    : image_{.size = size},
      tile_columns_((size.width + kTileSize - 1) / kTileSize),
      tile_rows_((size.height + kTileSize - 1) / kTileSize) {}

void Rasterizer::Draw(const ImDrawData& data, const ImDrawCmd* end) {
    // Allocated here, because many tests run frames without looking at pixels.
    image_.pixels.resize(image_.IndexOf(0, image_.size.height));
    triangles_.clear();
    tile_hashes_.assign(
        static_cast<std::size_t>(tile_columns_) * static_cast<std::size_t>(tile_rows_), 0);
    vertices_.resize(static_cast<std::size_t>(data.TotalVtxCount));
    Vertex* next = vertices_.data();
    bool is_past_end = false;
    for (const ImDrawList* list : data.CmdLists) {
        const Vertex* const first = next;
        for (ImDrawVert vertex : list->VtxBuffer) {
            vertex.pos = ToPixels(data, vertex.pos);
            *next++ = {vertex, FirstPixelFrom(vertex.pos.x, 0, image_.size.width),
                       FirstRowFrom(vertex.pos.y, 0, image_.size.height), HashVertex(vertex)};
        }
        for (const ImDrawCmd& command : list->CmdBuffer) {
            if (&command == end) is_past_end = true;
            if (!is_past_end && command.UserCallback == nullptr)
                Collect(data, *list, command, first);
        }
    }
    FindDamage();
    std::swap(tile_hashes_, drawn_hashes_);

    for (const PixelRect& rect : damage_) {
        for (int y = rect.top; y < rect.bottom; ++y)
            std::fill_n(&image_.pixels[image_.IndexOf(rect.left, y)], rect.right - rect.left, 0);
    }
    for (const Triangle& triangle : triangles_) {
        const auto first_row = static_cast<std::size_t>(triangle.bounds.top / kTileSize);
        const auto last_row = static_cast<std::size_t>((triangle.bounds.bottom - 1) / kTileSize);
        const std::size_t first = damage_start_by_row_[first_row];
        DrawTriangle(triangle,
                     damaged_rects().subspan(first, damage_start_by_row_[last_row + 1] - first),
                     image_);
    }
}

void Rasterizer::Collect(const ImDrawData& data, const ImDrawList& list, const ImDrawCmd& command,
                         const Vertex* vertices) {
    const auto pixel = [](float position, int size) { return FirstPixelFrom(position, 0, size); };
    const PixelSize size = image_.size;
    const ImVec2 clip_min = ToPixels(data, {command.ClipRect.x, command.ClipRect.y});
    const ImVec2 clip_max = ToPixels(data, {command.ClipRect.z, command.ClipRect.w});
    const PixelRect clip{pixel(clip_min.x, size.width), pixel(clip_min.y, size.height),
                         pixel(clip_max.x, size.width), pixel(clip_max.y, size.height)};
    if (clip.empty() || command.ElemCount == 0) return;
    const ImTextureData* const texture = command.TexRef._TexData;
    RAFT_CHECK(texture != nullptr && texture->Format == ImTextureFormat_Alpha8);
    std::uint64_t seed = MixHash(1, texture->TexID);
    for (const int edge : {clip.left, clip.top, clip.right, clip.bottom})
        seed = MixHash(seed, static_cast<std::uint64_t>(edge));

    vertices += command.VtxOffset;
    const ImDrawIdx* const indices = list.IdxBuffer.Data + command.IdxOffset;
    for (unsigned i = 0; i + 2 < command.ElemCount; i += 3) {
        const Vertex& a = vertices[indices[i]];
        const Vertex& b = vertices[indices[i + 1]];
        const Vertex& c = vertices[indices[i + 2]];
        const PixelRect bounds{
            std::max(std::min(std::min(a.column, b.column), c.column), clip.left),
            std::max(std::min(std::min(a.row, b.row), c.row), clip.top),
            std::min(std::max(std::max(a.column, b.column), c.column), clip.right),
            std::min(std::max(std::max(a.row, b.row), c.row), clip.bottom)};
        if (bounds.empty()) continue;
        triangles_.push_back(
            {{&a.pixel_vertex, &b.pixel_vertex, &c.pixel_vertex}, texture, bounds});
        const std::uint64_t hash = MixHash(MixHash(MixHash(seed, a.hash), b.hash), c.hash);
        for (int row = bounds.top / kTileSize; row * kTileSize < bounds.bottom; ++row) {
            std::uint64_t* const tiles = tile_hashes_.data() + std::ptrdiff_t{row} * tile_columns_;
            for (int column = bounds.left / kTileSize; column * kTileSize < bounds.right; ++column)
                tiles[column] = MixHash(tiles[column], hash);
        }
    }
}

void Rasterizer::FindDamage() {
    damage_.clear();
    damage_start_by_row_.clear();
    const auto [width, height] = image_.size;
    std::size_t tile = 0;
    for (int top = 0; top < height; top += kTileSize) {
        damage_start_by_row_.push_back(damage_.size());
        for (int left = 0; left < width; left += kTileSize, ++tile) {
            if (!drawn_hashes_.empty() && drawn_hashes_[tile] == tile_hashes_[tile]) continue;
            if (damage_.empty() || damage_.back().top != top || damage_.back().right != left)
                damage_.push_back({left, top, left, std::min(top + kTileSize, height)});
            damage_.back().right = std::min(left + kTileSize, width);
        }
    }
    damage_start_by_row_.push_back(damage_.size());
}

}  // namespace app::exports
