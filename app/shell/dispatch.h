// Passes the intents that the views have posted to their owners.
#pragma once

#include "app/shell/platform.h"

namespace app::shell {

// Carries out `intent`. A result or an error becomes a notice or a toast.
void Dispatch(const views::AnyIntent& intent, Workspace& workspace, views::UiState& ui,
              const Platform& platform);

}  // namespace app::shell
