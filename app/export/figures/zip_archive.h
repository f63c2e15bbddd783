// Creates and reads ZIP archives in memory.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

namespace app::exports {

struct ZipEntry {
    std::string name{};  // An ASCII path with forward slashes.
    std::string bytes{};
};

// Returns the archive. Every file is dated 1980-01-01, so that the output is reproducible.
// REQUIRES: there are fewer than 65,535 entries, and less than 2 GiB in all.
[[nodiscard]] std::string EncodeZip(std::span<const ZipEntry> entries);

// Returns the files of the archive `bytes` in order, or nullopt if it is damaged. REQUIRES: the
// archive is trusted, since the size of its contents is not limited.
[[nodiscard]] std::optional<std::vector<ZipEntry>> DecodeZip(std::string bytes);

}  // namespace app::exports
