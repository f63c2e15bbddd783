// The mark by which an exported file names its maker. Its checksum tells the file as it was written
// from one that has been edited, or that includes it.
#pragma once

#include <string>
#include <string_view>

namespace app::exports {

// An encoder puts this into the file's metadata; in a PNG file, into a tEXt chunk.
inline constexpr const char* kMakerMark = "Made by Raftarium, checksum 00000000000000000000";

// Returns `file` with the checksum in place of the zeros of its mark.
[[nodiscard]] std::string WithChecksum(std::string file);
// Returns the SVG file with the mark after its description, and with the checksum.
[[nodiscard]] std::string WithSvgMakerMark(std::string svg);
// Whether `file` is an unchanged result of those functions.
[[nodiscard]] bool IsUnchangedExport(std::string_view file);

}  // namespace app::exports
