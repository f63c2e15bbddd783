// The part of the web app's screen that is HTML instead of pixels. docs/internals/web.md describes
// the design. The page only displays this HTML, and reports which control the user has operated.
#pragma once

#include <array>
#include <cstddef>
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

    // ---- Set by `DrawScreen` ----

    HtmlLayout layout = HtmlLayout::kDrawn;
    bool has_dialog = false;  // The top dialog is HTML, and is not drawn.
    std::array<std::string, kPartCount> parts{};
    // Sentences for a screen reader, in order, each ending with a newline. The app removes them.
    std::string announcements{};
};

// Returns the layout of this frame; `kDrawn` on the desktop.
[[nodiscard]] inline HtmlLayout HtmlLayoutOf(const View& view) {
    return view.ViewState<HtmlPage>().layout;
}

// Sets `HtmlPage::layout` and `has_dialog`. Call it before anything is drawn.
void ChooseHtmlLayout(const View& view);
// Writes all parts, carries out the input, and announces what is new. Does nothing unless the page
// `is_enabled`. REQUIRES: an ImGui window is open.
void WriteHtmlPage(const View& view);

// ---- The pieces of the page; those that share a drawn view's logic are defined beside it ----

// Has `text` announced, unless it was also passed in the previous frame.
void AnnounceIfNew(const View& view, std::string text);
// Writes `text` as an element, and passes it to `AnnounceIfNew`.
void AddAnnounced(const View& view, HtmlWriter& html, const char* tag, const std::string& text,
                  std::string_view css_class = {});

// A page of a lesson or scenario: its texts, choices and navigation.
void WriteNarration(const View& view, HtmlWriter& html);
// The two parts of a lesson's header: the way home with the title, and the page number with links.
void WriteLessonTitle(const View& view, HtmlWriter& html);
void WriteLessonControls(const View& view, HtmlWriter& html);
// The servers, logs, links, messages and clients, as far as the page shows them.
void WritePicture(const View& view, HtmlWriter& html);
// Returns a name such as "S3", "entry 2 of S1" or "RequestVote: S1 to S2".
[[nodiscard]] std::string TargetName(const View& view, const Target& target);
// Returns the servers, entries or messages in the picture that are of this kind.
[[nodiscard]] std::vector<Target> VisibleTargets(const View& view, TargetKind kind);
// The buttons that control time and act on the cluster, and a field for commands.
void WriteActions(const View& view, HtmlWriter& html);
// Runs a line as if it were typed in the palette, or shows its error.
void RunTypedLine(const View& view, std::string_view line);

void WriteActionBar(const View& view, HtmlWriter& html);  // Without the buttons that open menus.
void WriteCoursePanel(const View& view, HtmlWriter& html);
void WriteMockExam(const View& view, HtmlWriter& html);
void WriteTimeoutTradeoff(const View& view, HtmlWriter& html);
// Writes `text`, with a link for each glossary term that is not yet in `linked_terms`.
void WriteWithTerms(const View& view, HtmlWriter& html, std::string_view text,
                    std::vector<const raft::course::GlossaryEntry*>& linked_terms);
// The contents of dialogs, each starting with its heading.
void WriteDefinition(const View& view, HtmlWriter& html);
void WriteSettings(const View& view, HtmlWriter& html);
void WriteJobDialog(const View& view, HtmlWriter& html);

}  // namespace render::views
