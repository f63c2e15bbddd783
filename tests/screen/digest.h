// Hashes of rendered output, for comparing two runs or two builds.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

#include "imgui.h"
#include "raft/base/text.h"

// An incremental 64-bit FNV-1a hash.
class Digest {
  public:
    void Add(const void* data, std::size_t size) {
        value_ = raft::Fnv1a({static_cast<const char*>(data), size}, value_);
    }
    void Add(std::string_view text) { Add(text.data(), text.size()); }
    [[nodiscard]] std::uint64_t value() const { return value_; }

  private:
    std::uint64_t value_ = raft::kFnvOffsetBasis;
};

// Hashes the vertex positions and colors of the last frame. Texture coordinates are excluded,
// because glyphs move within the font atlas.
inline std::uint64_t DigestOfFrame() {
    Digest digest;
    for (const ImDrawList* list : ImGui::GetDrawData()->CmdLists) {
        for (const ImDrawVert& vertex : list->VtxBuffer) {
            digest.Add(&vertex.pos, sizeof vertex.pos);
            digest.Add(&vertex.col, sizeof vertex.col);
        }
    }
    return digest.value();
}
