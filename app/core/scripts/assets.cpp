// Looks up embedded files in the table that the build generates.
#include "app/core/scripts/assets.h"

#include <algorithm>

namespace app::core {

std::optional<std::string_view> FindAsset(std::string_view path) {
    const auto assets = Assets();
    const auto found = std::lower_bound(
        assets.begin(), assets.end(), path,
        [](const Asset& asset, std::string_view wanted) { return asset.path < wanted; });
    if (found != assets.end() && found->path == path) return found->bytes;
    return std::nullopt;
}

}  // namespace app::core
