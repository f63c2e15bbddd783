// What the app and the views exchange where the web app's screen is HTML instead of pixels.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "render/state/html_writer.h"
#include "render/state/view.h"

namespace render::views {

// How the window is divided between HTML and the canvas.
enum class HtmlLayout : std::uint8_t {
    kDrawn,   // The canvas has the whole screen, as on the desktop.
    kLesson,  // The canvas has only a lesson's picture.
    kStart,   // The canvas has only the start page's live cluster.
    kPage,    // The canvas is hidden: the page consists of forms.
};

// The view state through which the app and the views exchange HTML and input.
struct HtmlPage {
    // app/web/html.js has these in the same order.
    enum Part : std::uint8_t {
        kTitle,        // Plain text.
        kClasses,      // Of the root element: the layout, the theme, "busy" and "shows-text".
        kTextSize,     // A factor, such as "1.5".
        kCanvasLabel,  // Plain text.
        kHeader,
        kContent,   // A lesson's page, or the start page.
        kTextView,  // The picture as text, and the buttons that act on it.
        kDialog,    // Empty if no HTML dialog is open.
        kPartCount
    };

    // ---- Set by the app ----

    bool is_enabled = false;
    bool keeps_drawn_layout = false;  // For an embedded view, whose still image is the canvas.
    HtmlInput input{};
    Canvas* still_picture = nullptr;  // If set, gets a copy of the picture's shapes. Not owned.

    // ---- Set by `DrawScreen` ----

    HtmlLayout layout = HtmlLayout::kDrawn;
    std::string forms{};  // Those of the page, which become a part of `kContent`.
    std::array<std::string, kPartCount> parts{};
    // Sentences for a screen reader, in order, each ending with a newline. The app removes them.
    std::string announcements{};
    // The texts that were passed to `AnnounceIfNew` in this frame, and in the one before.
    std::vector<std::string> texts{};
    std::vector<std::string> previous_texts{};
};

// Returns the layout of this frame; `kDrawn` on the desktop.
[[nodiscard]] inline HtmlLayout HtmlLayoutOf(const View& view) {
    return view.ViewState<HtmlPage>().layout;
}

// As `HtmlInput::key`, it says that the browser has given the clipboard's text to the state editor.
inline constexpr const char* kPastedTableKey = "pasted table";

// Returns whether the top dialog is a form that the web app shows as HTML, and does not draw.
[[nodiscard]] bool HasHtmlDialog(const View& view);

// Has `text` announced, unless it was also passed in the previous frame.
void AnnounceIfNew(const View& view, std::string text);
// Writes `text` as an element, and passes it to `AnnounceIfNew`.
void AddAnnounced(const View& view, HtmlWriter& html, const char* tag, const std::string& text,
                  std::string_view css_class = {});

}  // namespace render::views
