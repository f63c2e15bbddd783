// The special member functions of `Intent`.

#include "render/state/intent.h"

namespace render::views {

Intent::Intent() = default;

bool Intent::operator==(const Intent& other) const {
    return static_cast<const AnyIntent&>(*this) == static_cast<const AnyIntent&>(other);
}

// Defined out of line so that the large variant's copy code is compiled only once.
Intent::Intent(const Intent& other) = default;
Intent& Intent::operator=(const Intent& other) = default;
Intent::Intent(Intent&& other) noexcept = default;
Intent& Intent::operator=(Intent&& other) noexcept = default;
Intent::~Intent() = default;

}  // namespace render::views
