// Creates ZIP archives in memory.
#pragma once

#include <span>
#include <string>

namespace app::exports {

struct ZipEntry {
    std::string name{};  // An ASCII path with forward slashes.
    std::string bytes{};
};

// Returns the archive. Every file is dated 1980-01-01, so that the output is reproducible.
// REQUIRES: there are fewer than 65,535 entries, and less than 2 GiB in all.
[[nodiscard]] std::string EncodeZip(std::span<const ZipEntry> entries);

}  // namespace app::exports
