// Compresses a script into URL-safe characters, for the story= parameter of a link.
//
//     2.DATA.LENGTH
//
// 2 is the format's version. DATA is a zlib stream (RFC 1950), which includes a checksum, in
// base64url without padding (RFC 4648 §5). LENGTH is the text's size in bytes. It comes last
// because some programs drop a final "-" or "_" from a URL. Any change to the format needs a new
// version.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace app::core {

// The largest text of a link, in bytes. It bounds the memory that an untrusted link can demand.
inline constexpr std::size_t kPackedTextMax = 64'000;

[[nodiscard]] std::string PackText(std::string_view text);
// Decompresses `packed`, which is untrusted. Returns nullopt if it is truncated, corrupt, of
// another version, or larger than `kPackedTextMax` bytes.
[[nodiscard]] std::optional<std::string> UnpackText(std::string_view packed);

}  // namespace app::core
