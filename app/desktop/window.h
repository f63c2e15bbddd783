// The desktop window.
#pragma once

#include <span>

#include "app/core/scripts/assets.h"

namespace app::desktop {

// Runs a subcommand or the window, and returns the exit status. The arguments are those of `main`.
int Main(int argc, char** argv);

// Returns the embedded PNG images of the window's icon.
[[nodiscard]] std::span<const core::Asset> WindowIcons();

}  // namespace app::desktop
