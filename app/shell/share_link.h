// Copies a link to the run on screen, or shows it as a QR code.
#pragma once

#include <cstdint>
#include <string>

#include "app/shell/platform.h"

namespace app::shell {

// Returns the address with which shared links begin; empty if there is none.
[[nodiscard]] std::string LinkBaseUrl(const views::UiState& ui);
enum class LinkMedium : std::uint8_t { kClipboard, kQrCode };
// Puts a link to the current state and display settings on the clipboard or in a QR code.
// A confirmation or an error goes to `UiState::toast_text`.
void ShareLink(const Workspace& workspace, LinkMedium medium, views::UiState& ui);

}  // namespace app::shell
