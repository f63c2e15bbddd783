// What a page says and offers, for both the drawn screen and the web app's HTML.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "render/state/view.h"
#include "render/widgets/icons.h"

namespace render::views {

// The `PageText::size_factor` of labels and hints.
inline constexpr float kMinorFontScale = 0.85F;

// A paragraph.
struct PageText {
    std::string content{};
    Color color{};
    float size_factor = 1;  // Font size relative to the main text.
    FontKind font = FontKind::kSemiBold;
    std::function<void(const View&)> on_click{};  // Null if it is not a link.
    bool is_transient = false;  // It appears while the page is shown, as a hint does.
    // If positive, it may make room for passing texts; the highest first.
    int eviction_priority = 0;
    // It continues the last line of the previous text, if it fits there.
    bool continues_line = false;
    bool is_action = false;  // It asks for the page's action.
};

// A minor button, such as Hint. It posts `intent`, unless it has a `handler`.
struct PageLink {
    const char* id = "";
    MsgId label{};
    Intent intent{};
    void (*handler)(const View&) = nullptr;
    bool is_playback = false;  // Play or a step. A narrow page gives these a row of their own.
};
void Follow(const View& view, const PageLink& link);

struct PageContent {
    std::vector<PageText> texts{};
    std::vector<Narration::Choice> choices{};
    bool offers_choices = false;    // If false, `choices` are those of the answer being explained.
    std::string back_label{};       // Empty if there is no way back.
    std::string main_label{};       // Empty if there is no main button.
    std::vector<PageLink> links{};  // From right to left.
};
// How the page is laid out, as far as its content depends on that.
struct PageRoom {
    bool is_narrow = false;  // Some choices and links are then left out.
    bool scrolls = false;
    bool stacks_buttons = false;  // The main button has a row of its own.
    bool names_keys = false;
};
[[nodiscard]] PageContent PageContentOf(const View& view, const PageRoom& room = {});
// Returns whether the page has buttons with which to answer.
[[nodiscard]] bool OffersChoices(const Narration& narration);
// Returns whether `choice` sets an option to the value that it already has.
[[nodiscard]] bool IsCurrentSetting(const View& view, const Narration::Choice& choice);
// Returns the offered choices, or else those of the answer being explained. A `narrow` page has
// room only for the marked ones of these. A side run has none.
[[nodiscard]] std::vector<Narration::Choice> ChoicesOf(const Narration& narration, bool narrow);

// A note on the illustration, at the right end of the row above it.
struct StatusNote {
    std::string text{};
    Color color{};
    std::optional<Icon> icon{};  // Drawn before the text.
};
// Says that the run is not Raft's, and what the warning signs on servers mean.
[[nodiscard]] std::vector<StatusNote> StatusNotes(const View& view, bool narrow);

// Returns whether `text` contains a log such as "[1:x=1 2:y=2]", unlike "matchIndex[S2]".
[[nodiscard]] bool IsLogChoice(std::string_view text);

// Returns `text`, with "tap" for "click" if the user has a touch screen.
[[nodiscard]] std::string ForPointingDevice(const View& view, std::string text);
// Returns feedback such as "Correct." or "Answer: S1, S2"; empty if there is no verdict, or if
// the marked choices say it all.
[[nodiscard]] raft::LocalizedText VerdictText(const Narration::JudgedAnswer& judged_answer);

}  // namespace render::views
