// The browser's implementation of `Platform`.
#pragma once

#include "app/session/loop/platform.h"

namespace app::web {

// Figures and videos become downloads. There is no PDF output and no file manager.
[[nodiscard]] session::Platform WebPlatform();

}  // namespace app::web
