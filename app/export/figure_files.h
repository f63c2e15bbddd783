// Encodes figures and saves them as files. The desktop and web builds each implement this header.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "app/export/figure.h"

namespace app {

// `kSvgOfPaths` draws text as outlines, which look the same everywhere but cannot be searched.
enum class FigureFormat { kSvg, kSvgOfPaths, kPdf, kPng, kCsv };

// Returns the contents of a file in `format`. Desktop only.
[[nodiscard]] std::string EncodeFigure(const Figure& figure, FigureFormat format);

// Saves the figure requested in the export dialog. Reports the result as the session's notice; on
// the desktop, also stores the path in `UiState::figure_file`.
void SaveFigure(Session& session, render::UiState& window, const render::SaveFigure& wish);

#ifdef __EMSCRIPTEN__
inline constexpr bool kWritesPdf = false;
#else
inline constexpr bool kWritesPdf = true;
#endif

// ---- Opening the system's file manager ----

// Whether a file manager can be opened (xdg-open is on the PATH). False in the web build.
[[nodiscard]] bool CanShowFolders();
// Opens the directory that contains `file`.
void ShowFolderOf(const std::string& file);

}  // namespace app
