// Tests that the embedded files equal those in assets/, byte for byte.
//
// Compares the table with the folder in both directions. Fonts must be present if the build had
// them.
#include "app/core/scripts/assets.h"
#include "tests/harness.h"

#include <doctest/doctest.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <string>

namespace app::assets_test {

namespace {

std::string BytesOf(const std::filesystem::path& path) {
    std::ifstream file(path, std::ios::binary);
    return {std::istreambuf_iterator<char>(file), std::istreambuf_iterator<char>()};
}

}  // namespace

TEST_CASE("assets: the scenarios and the other assets are embedded unchanged") {
    std::size_t files = 0;
    for (const auto& entry : std::filesystem::recursive_directory_iterator("assets")) {
        const auto kind = entry.path().extension();
        // Translations are embedded separately (raft/base/embedded_catalogs.h).
        if (!entry.is_regular_file() || kind == ".png" || kind == ".po") continue;
        const std::string path = entry.path().lexically_relative("assets").generic_string();
        // The gallery is for the documentation and is not embedded.
        if (path.starts_with("gallery/")) continue;
        if (path.starts_with("data/")) continue;  // See raft/base/data_file.h.
        files += 1;
        INFO(path);
        const auto bytes = core::FindAsset(path);
        REQUIRE(bytes.has_value());
        CHECK(*bytes == BytesOf(entry.path()));
    }
    CHECK(files > 0);
    const auto assets = core::Assets();
    const auto is_font = [](const core::Asset& asset) { return asset.path.starts_with("fonts/"); };
    const auto fonts = static_cast<std::size_t>(std::ranges::count_if(assets, is_font));
    CHECK(assets.size() == files + fonts);
}

TEST_CASE("assets: the table is sorted by path, and a path outside it is not found") {
    CHECK(std::ranges::is_sorted(NonEmpty(core::Assets()), {}, &core::Asset::path));
    CHECK_FALSE(core::FindAsset("scenarios/no-such.raft").has_value());
    CHECK_FALSE(core::FindAsset("").has_value());
}

TEST_CASE("assets: every embedded font has a valid signature") {
    for (const core::Asset& asset : core::Assets()) {
        if (!asset.path.starts_with("fonts/") || asset.path.ends_with(".txt")) continue;
        INFO(asset.path);
        const bool true_type = asset.bytes.starts_with(std::string_view("\0\1\0\0", 4));
        const bool open_type = asset.bytes.starts_with("OTTO");
        CHECK(asset.path.ends_with(true_type ? ".ttf" : ".otf"));
        CHECK((true_type || open_type));
    }
}

}  // namespace app::assets_test
