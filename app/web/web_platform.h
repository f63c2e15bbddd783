// The browser's implementation of `Platform`.
#pragma once

#include "app/shell/platform.h"

namespace app::web {

// Figures and videos become downloads. There is no PDF output and no file manager.
[[nodiscard]] shell::Platform WebPlatform();

}  // namespace app::web
