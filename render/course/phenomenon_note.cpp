// The note that names a split vote, a stale read or Figure 8 when the user produces one.

#include <algorithm>
#include <map>
#include <string>

#include "render/course/course.h"
#include "render/picture/shapes.h"

namespace render::views {

namespace {

// A note stays while the run is paused. Once it has been closed, or has been visible for this long
// during playback, its kind is not pointed out again.
constexpr float kNoteSeconds = 15;

struct PhenomenonNotes {
    std::map<raft::course::Phenomenon::Kind, float> seconds_shown{};
};

}  // namespace

void DrawPhenomenonNote(const View& view, const Rect& stage) {
    const AppState& app_state = view.app_state;
    if (!app_state.phenomenon || view.ui.in_present_mode) return;
    const raft::course::Phenomenon& phenomenon = *app_state.phenomenon;
    float& shown_seconds = view.ViewState<PhenomenonNotes>().seconds_shown[phenomenon.kind];
    const auto lesson = std::ranges::find(app_state.scenarios, phenomenon.lesson_id, &Scenario::id);
    const Theme& theme = view.theme;
    const float pad = theme.spacing.small;
    const float button_size = 28 * theme.scale;
    const bool is_narrow = IsPhoneWidth(stage.width(), theme.scale);
    const float width = is_narrow ? stage.width() - 2 * pad : 250 * theme.scale;
    if (shown_seconds >= kNoteSeconds || lesson == app_state.scenarios.end() ||
        width < 4 * button_size)
        return;
    if (app_state.playing) shown_seconds += ImGui::GetIO().DeltaTime;

    const std::string text = view.translator.Say(phenomenon.text);
    const float text_width = width - 2 * pad;
    const float height =
        WrappedHeight(view, text, FontKind::kRegular, theme.font_size.small, text_width) + pad +
        button_size;
    // The lower left corner belongs to the card of the message in focus.
    const Rect box{{stage.max.x - pad - width, stage.max.y - pad - height},
                   {stage.max.x - pad, stage.max.y - pad}};
    BeginPanel("###phenomenon", box, Color{0, 0, 0, 0});
    ImguiCanvas canvas = WindowCanvas(view);
    FramedRect(canvas, box.Inset(theme.thin_stroke), theme.corner_radius, theme.panel_fill,
               {theme.accent, theme.thin_stroke});
    DrawWrappedText(view, box.min + Vec2{pad, pad}, text, FontKind::kRegular, theme.font_size.small,
                    theme.text, text_width);
    const bool link_clicked =
        TextLink(view, "###phenomenon-lesson",
                 view.translator.Say(_("Open lesson {n}"), {{"n", lesson->lesson_number}}),
                 {box.min.x + pad, box.max.y - button_size / 2},
                 {theme.accent, theme.font_size.small, FontKind::kSemiBold})
            .clicked;
    if (link_clicked) view.PostIntent(OpenScenario{lesson->id});
    if (IconButton(view, "###phenomenon-close", Icon::kCross,
                   {box.max - Vec2{button_size, button_size}, box.max}, {.borderless = true}) ||
        link_clicked)
        shown_seconds = kNoteSeconds;
    EndPanel();
}

}  // namespace render::views
