// Writes and verifies the checksum, which is that of the whole file with zeros in its place.
#include "app/export/images/maker_mark.h"

#include <zlib.h>

#include <algorithm>
#include <utility>

#include "raft/base/text.h"

namespace app::exports {

namespace {

constexpr std::string_view kChecksumLabel = "by Raftarium, checksum ";
constexpr std::size_t kChecksumDigits = 20;

// Returns the offset of the digits, or npos.
std::size_t FindChecksum(std::string_view file) {
    const std::size_t label = file.find(kChecksumLabel);
    if (label == std::string::npos) return label;
    const std::string_view digits = file.substr(label + kChecksumLabel.size(), kChecksumDigits);
    return std::cmp_equal(std::ranges::count_if(digits, raft::IsDigit), kChecksumDigits)
               ? label + kChecksumLabel.size()
               : std::string::npos;
}

// Replaces the digits that begin at `at`, and end a chunk if `file` is a PNG file.
void SetChecksumDigits(std::string& file, std::size_t at, const std::string& digits) {
    const std::size_t end = at + kChecksumDigits;
    file.replace(at, kChecksumDigits, std::string(kChecksumDigits - digits.size(), '0') + digits);
    const std::size_t chunk =
        file.starts_with("\x89PNG") ? file.rfind("tEXt", at) : std::string::npos;
    if (chunk == std::string::npos || end + 4 > file.size()) return;
    const uLong crc =
        crc32(0, reinterpret_cast<const Bytef*>(&file[chunk]), static_cast<uInt>(end - chunk));
    for (std::size_t i = 0; i < 4; ++i) file[end + i] = static_cast<char>(crc >> (24 - 8 * i));
}

}  // namespace

std::string WithChecksum(std::string file) {
    const std::size_t at = FindChecksum(file);
    if (at == std::string::npos) return file;
    SetChecksumDigits(file, at, "0");
    SetChecksumDigits(file, at, std::to_string(raft::Fnv1a(file)));
    return file;
}

std::string WithSvgMakerMark(std::string svg) {
    constexpr std::string_view kDescriptionEnd = "</desc>";
    if (const std::size_t end = svg.find(kDescriptionEnd); end != std::string::npos)
        svg.insert(end + kDescriptionEnd.size(),
                   std::string("\n<metadata>") + kMakerMark + "</metadata>");
    return WithChecksum(std::move(svg));
}

bool IsUnchangedExport(std::string_view file) {
    return FindChecksum(file) != std::string::npos && WithChecksum(std::string(file)) == file;
}

}  // namespace app::exports
