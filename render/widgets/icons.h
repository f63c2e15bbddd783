// Vector icons for buttons, roles and events, drawn without an icon font.
#pragma once

#include <cstdint>

#include "render/widgets/canvas.h"

namespace render {

enum class Icon : std::uint8_t {
    kLogo,
    kCrown,
    kCross,
    kCheck,
    kCircle,
    kQuestion,
    kPause,
    kPlay,
    kInfo,
    kCaretDown,
    kCaretLeft,
    kCaretRight,
    kDisk,
    kBolt,
    kEnvelope,
    kBallot,
    kLog,
    kPerson,
    kScissors,
    kCamera,
    kWarning,
    kUpArrow,
    kStar,
    kPencil,
    kBin,
    kPlus,
    kMinus,
    kGoThere,
    kBranch
};

// Draws `icon` inside a square of side `size` around `center`.
void DrawIcon(Canvas& canvas, Icon icon, Vec2 center, float size, Color color);

}  // namespace render
