// zlib compression and base64url encoding of the scripts in links.

#include "app/core/scripts/packed_text.h"

#include <zlib.h>

#include <vector>

#include "raft/base/check.h"
#include "raft/base/text.h"
#include "raft/sim/script/script.h"

namespace app::core {

namespace {

constexpr std::string_view kBase64Url =
    "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

// Omits the padding.
std::string EncodeBase64Url(std::string_view bytes) {
    std::string text;
    unsigned bits = 0;
    unsigned pending_bits = 0;  // The number of low bits of `bits` that are not yet written.
    for (const char byte : bytes) {
        bits = bits << 8U | static_cast<unsigned char>(byte);
        for (pending_bits += 8; pending_bits >= 6; pending_bits -= 6)
            text += kBase64Url[bits >> (pending_bits - 6) & 63U];
    }
    if (pending_bits > 0) text += kBase64Url[bits << (6 - pending_bits) & 63U];
    return text;
}

// Stops at the first character that is not in the alphabet.
std::vector<Bytef> DecodeBase64Url(std::string_view text) {
    std::vector<Bytef> bytes;
    std::size_t bits = 0;
    unsigned pending_bits = 0;
    for (const char c : text.substr(0, text.find_first_not_of(kBase64Url))) {
        bits = bits << 6U | kBase64Url.find(c);
        pending_bits += 6;
        if (pending_bits < 8) continue;
        pending_bits -= 8;
        bytes.push_back(static_cast<Bytef>(bits >> pending_bits));
    }
    return bytes;
}

}  // namespace

std::string PackText(std::string_view text) {
    const auto length = static_cast<uLong>(text.size());
    uLongf size = compressBound(length);
    std::string stream(size, '\0');
    const int status =
        compress2(reinterpret_cast<Bytef*>(stream.data()), &size,
                  reinterpret_cast<const Bytef*>(text.data()), length, Z_BEST_COMPRESSION);
    RAFT_CHECK(status == Z_OK);
    stream.resize(size);
    return "2." + EncodeBase64Url(stream) + "." + std::to_string(text.size());
}

std::optional<std::string> UnpackText(std::string_view packed) {
    if (raft::TakeUpTo(packed, '.') != "2") return std::nullopt;
    const std::vector<Bytef> stream = DecodeBase64Url(raft::TakeUpTo(packed, '.'));
    const auto length = raft::sim::ParseExactNumber<uLongf>(packed);
    if (!length || *length > kPackedTextMax) return std::nullopt;
    std::string text(*length, '\0');
    uLongf size = *length;
    const int status = uncompress(reinterpret_cast<Bytef*>(text.data()), &size, stream.data(),
                                  static_cast<uLong>(stream.size()));
    if (status != Z_OK || size != *length) return std::nullopt;
    return text;
}

}  // namespace app::core
