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

namespace app::session {

// The largest text in bytes. It bounds the memory that an untrusted link can demand.
inline constexpr std::size_t kPackedTextMax = 64'000;

// Compresses `text`. REQUIRES: text.size() <= kPackedTextMax.
[[nodiscard]] std::string PackText(std::string_view text);
// Decompresses `packed`, which is untrusted. Returns nullopt if it is truncated, corrupt, too large
// or of another version.
[[nodiscard]] std::optional<std::string> UnpackText(std::string_view packed);

// Returns `bytes` in standard base64 with padding (RFC 4648 §4), which links do not use.
[[nodiscard]] std::string EncodeBase64(std::string_view bytes);

}  // namespace app::session
