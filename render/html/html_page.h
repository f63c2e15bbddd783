// The part of the web app's screen that is HTML instead of pixels.
//
// Dear ImGui has no support for screen readers, and text on a canvas cannot be selected, searched
// or translated. The views therefore also write HTML, in immediate mode; `HtmlLayout` says how it
// shares the window with the canvas. All logic and all translations stay in C++. app/web/html.js
// only displays the HTML, and reports which control the user has operated.
//
// HTML and pixels must come from one source: a `Form` for a dialog or a page, `PageContentOf` for a
// lesson, and the picture's own labels for the text view. Every answer needs a button, because a
// screen reader keeps the letter and digit keys for its own navigation.
#pragma once

#include <string>
#include <vector>

#include "render/state/html_state.h"

namespace render::views {

// These do nothing unless the page `is_enabled`, except that the first sets the layout. Call it
// before anything is drawn.
void BeginHtmlPage(const View& view);
// Writes all parts but the dialog, and announces what is new. Call it after the page's forms.
// REQUIRES: an ImGui window is open.
void WriteHtmlPage(const View& view);
// Call it after the dialogs. Discards input that no control has taken.
void EndHtmlPage(const View& view);

// ---- The pieces of the page; those that share a drawn view's logic are declared beside it ----

// A page of a lesson or scenario: its texts, choices and navigation.
void WriteNarration(const View& view, HtmlWriter& html);
// The servers, logs, links, messages and clients, as far as the page shows them.
void WritePicture(const View& view, HtmlWriter& html);
// Returns a name such as "S3", "entry 2 of S1" or "RequestVote: S1 to S2".
[[nodiscard]] std::string TargetName(const View& view, const Target& target);
// Returns the servers, entries or messages in the picture that are of this kind.
[[nodiscard]] std::vector<Target> VisibleTargets(const View& view, TargetKind kind);
// The buttons that control time and act on the cluster, and a field for commands.
void WriteActions(const View& view, HtmlWriter& html);

}  // namespace render::views
