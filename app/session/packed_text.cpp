// A binary arithmetic coder with an adaptive context model of the preceding bytes.
//
// The web build has no zlib, which would add more to the download than this file does.

#include "app/session/packed_text.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <map>

#include "raft/sim/script/script.h"

namespace app {

namespace {

constexpr std::string_view kPackLetters =
    "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

// Encoder and decoder both train the model on this text first.
constexpr std::string_view kPackPrimer =
    "# title: \n# title-zh: \n# covers: \n# source: https://github.com/issues/\n# about: \n# "
    "about-zh: \nseed 1\ncluster 3\nset prevote on\nset checkquorum on\ntimeout S1\nrun until "
    "leader S1\nrun until commit 1\nput x 1 no-session\ncrash S2\nrestart S3\nisolate "
    "S1\npartition {S1 S2} {S3 S4 S5}\nheal\nrun 100ms\nexpect violation \"Liveness\"\nwhy not "
    "answered C1\nsay \"The leader of this term has an entry in its log that is not committed, and "
    "the client waits.\" zh \"\"\nsay \"A majority of the servers must vote for a candidate, but "
    "there is no election while they follow another one.\"\npause-here\n";

// The coder's interval (30 bits, or five output characters) and its probability model.
class BitCoder {
  public:
    static constexpr std::uint32_t kMask = (1U << 30U) - 1;

    BitCoder() {
        for (const char c : kPackPrimer) {
            for (int position = 7; position >= 0; --position) {
                Split();
                Learn(((c >> position) & 1) != 0);
            }
        }
    }

    // Returns the split point: values up to it encode a 1. Each longer context refines the estimate
    // of the shorter ones.
    std::uint32_t Split() {
        std::uint64_t chance = 1U << 15U;
        for (std::size_t order = 0; order < seen_.size(); ++order) {
            const std::uint64_t context = bytes_ & ((std::uint64_t{1} << (8 * order)) - 1);
            Counts& counts = counts_[context << 16U | order << 8U | bits_];
            chance = ((counts[1] << 16U) + 3 * chance) / (counts[0] + counts[1] + 3);
            seen_[order] = &counts;
        }
        chance = std::clamp<std::uint64_t>(chance, 64, 65'472);
        return low_ + static_cast<std::uint32_t>((high_ - low_) * chance >> 16U);
    }

    // Narrows the interval. Calls `settled` with each output character that is now final.
    template <class Settled>
    void Take(bool bit, std::uint32_t split, Settled settled) {
        (bit ? high_ : low_) = bit ? split : split + 1;
        Learn(bit);
        while (low_ >> 24U == high_ >> 24U) {
            settled(kPackLetters[low_ >> 24U]);
            low_ = low_ << 6U & kMask;
            high_ = (high_ << 6U & kMask) | 63U;
        }
    }

    // The final character: padded with zeros, it lies inside the interval.
    [[nodiscard]] char LastLetter() const { return kPackLetters[high_ >> 24U]; }

  private:
    using Counts = std::array<std::uint64_t, 2>;

    void Learn(bool bit) {
        for (Counts* const counts : seen_) (*counts)[bit ? 1 : 0] += 1;
        bits_ = bits_ * 2 + (bit ? 1 : 0);
        if (bits_ < 256) return;
        bytes_ = bytes_ << 8U | (bits_ - 256);
        bits_ = 1;
    }

    std::map<std::uint64_t, Counts> counts_{};
    std::array<Counts*, 6> seen_{};
    std::uint64_t bytes_ = 0;  // The most recent bytes.
    std::uint64_t bits_ = 1;   // The bits of the current byte, after a leading 1.
    std::uint32_t low_ = 0;
    std::uint32_t high_ = kMask;
};

std::string PackChecksum(std::string_view text) {
    std::uint32_t sum = 1;
    for (const char c : text) sum = (sum * 257 + static_cast<unsigned char>(c)) % 999'983;
    return "." + std::to_string(sum);
}

}  // namespace

std::string PackText(std::string_view text) {
    std::string packed = "1." + std::to_string(text.size()) + ".";
    BitCoder coder;
    for (const char c : text) {
        for (int position = 7; position >= 0; --position) {
            coder.Take(((c >> position) & 1) != 0, coder.Split(),
                       [&](char letter) { packed += letter; });
        }
    }
    return packed + coder.LastLetter() + PackChecksum(text);
}

std::optional<std::string> UnpackText(std::string_view packed) {
    const std::size_t first = packed.find('.', 2);
    const std::size_t last = packed.rfind('.');
    if (!packed.starts_with("1.") || first >= last) return std::nullopt;
    const auto length = raft::sim::ParseExactNumber<std::size_t>(packed.substr(2, first - 2));
    if (!length || *length > kPackedTextMax) return std::nullopt;
    std::size_t at = first + 1;
    std::uint32_t number = 0;
    const auto read = [&](char /*settled*/) {
        const std::size_t digit = at < last ? kPackLetters.find(packed[at++]) % 64 : 0;
        number = (number << 6U & BitCoder::kMask) | static_cast<std::uint32_t>(digit);
    };
    for (int i = 0; i < 5; ++i) read({});
    BitCoder coder;
    std::string text(*length, '\0');
    for (std::size_t i = 0; i < 8 * text.size(); ++i) {
        const std::uint32_t split = coder.Split();
        const bool bit = number <= split;
        text[i / 8] = static_cast<char>(text[i / 8] * 2 + (bit ? 1 : 0));
        coder.Take(bit, split, read);
    }
    return packed.substr(last) == PackChecksum(text) ? std::optional(text) : std::nullopt;
}

}  // namespace app
