// The parts of the export dialog that several kinds of export share.

#include "render/dialogs/export/export_kind.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "render/panels/panels.h"
#include "render/picture/parts/cluster_display.h"

namespace render::views {

namespace {

// Returns the time, in whole milliseconds, to which the user has moved the slider.
std::optional<Micros> TimeSlider(Form& form, ExportRange& range, const MsgId& label, Micros at,
                                 Micros limit) {
    using raft::sim::kMillisecond;
    const auto step_of = [](Micros time) {
        return static_cast<std::size_t>((time + kMillisecond - 1) / kMillisecond);
    };
    const auto move = form.Slider(label, step_of(at), step_of(limit), TimeText(at));
    if (!move) return std::nullopt;
    range.is_slider_held = !move->is_final;
    return static_cast<Micros>(move->step) * kMillisecond;
}

// Draws a figure in the middle of `area`, at most half as large again as it will be exported.
void DrawFigurePreview(const Theme& theme, Canvas& canvas, const Rect& area,
                       const DisplayList& drawing, Color paper) {
    canvas.FillRect(area, theme.corner_radius, theme.track_fill);
    const float margin = theme.spacing.small;
    const Rect bounds = area.Inset(2 * margin);
    const Rect& figure_area = drawing.area();
    const float scale = std::min({bounds.width() / figure_area.width(),
                                  bounds.height() / figure_area.height(), 1.5F * theme.scale});
    if (scale <= 0) return;
    const Vec2 half_size = Vec2{figure_area.width(), figure_area.height()} * (scale / 2);
    const Rect page_rect{bounds.center() - half_size, bounds.center() + half_size};
    canvas.FillRect(page_rect.Inset(-margin), 0, paper);
    canvas.PushClip(page_rect);
    drawing.DrawOn(canvas, page_rect.min - figure_area.min * scale, scale);
    canvas.PopClip();
}

}  // namespace

std::string ExtensionOf(const ExportKind& kind) {
    const std::span<const ExportFormat> formats = kind.formats();
    const auto found = std::ranges::find(formats, std::string_view(kind.chosen_extension()),
                                         &ExportFormat::extension);
    return std::string((found == formats.end() ? formats.front() : *found).extension);
}

// ---- Views ----

std::vector<ViewKind> ViewsOnScreen(const View& view) {
    if (const auto named = FindViewById(view.app_state.narration.slide.view_id)) return {*named};
    if (!view.InLessonOrSlide()) return {view.ui.settings.stage_view, UpperSideView(view.ui)};
    if (!view.Shows(raft::sim::ScreenPart::kLogs)) return {ViewById("ring")};
    if (!view.Shows(raft::sim::ScreenPart::kRing)) return {ViewById("logs")};
    return {ViewById("ring"), ViewById("logs")};
}

bool HasContentFor(const View& view, ViewTopic topic) {
    const TargetKind selected = view.ui.picture.selected_target.kind;
    const auto has_new_configuration = [](const raft::sim::Server& server) {
        return server.node().configuration_index() > 0;
    };
    switch (topic) {
        case ViewTopic::kCluster:
            break;
        case ViewTopic::kSelection:
            return selected == TargetKind::kServer || selected == TargetKind::kMessage;
        case ViewTopic::kFocusedEvent:
            return view.app_state.focused_event != nullptr;
        case ViewTopic::kRequests:
            return !view.cluster.requests().empty();
        case ViewTopic::kMembershipChanges:
            return std::ranges::any_of(view.cluster.servers(), has_new_configuration);
    }
    return true;
}

void OfferView(Form& form, ViewKind kind, std::vector<ViewKind>& views) {
    const bool is_chosen = std::ranges::count(views, kind) > 0;
    if (!form.Choice(ChoiceKind::kManyOf, RowOf(kind).name, is_chosen)) return;
    if (!is_chosen) views.push_back(kind);
    if (is_chosen && views.size() > 1) std::erase(views, kind);
}

void FollowWindow(const View& view, const std::vector<ViewKind>& views, ExportOptions& options) {
    const auto shows_selection = [](ViewKind kind) {
        return RowOf(kind).topic == ViewTopic::kSelection;
    };
    const Target& selected = view.ui.picture.selected_target;
    if (std::ranges::any_of(views, shows_selection) && HasContentFor(view, ViewTopic::kSelection))
        options.selection = {selected.kind, selected.id, 0};
    if (UsesCustomPositions(view.ui, view.cluster.initial_membership().server_count()) &&
        std::ranges::count(views, ViewById("ring")) > 0 && !view.InLessonOrSlide()) {
        const auto rounded = [](float x) { return std::round(Clamp(x, 0.0F, 1.0F) * 100) / 100; };
        for (const Vec2 at : view.ui.settings.custom_server_positions)
            options.server_positions.push_back({rounded(at.x), rounded(at.y)});
    }
}

// ---- Moments and ranges ----

void AddMomentList(
    Form& form, ExportRange& range,
    const std::function<void(std::size_t index, const std::string& id)>& add_moment) {
    const std::size_t first = range.first_listed_index;
    const std::size_t end = std::min(first + kListedMomentsMax, range.moments.size());
    const std::optional<std::size_t> scroll_index = std::exchange(range.scroll_index, {});
    if (first > 0 && form.Button(_("Earlier moments"))) {
        range.first_listed_index -= std::min(first, kListedMomentsMax / 2);
        range.scroll_index = first - 1;
    }
    for (std::size_t i = first; i < end; ++i) {
        if (i == scroll_index) form.ScrollHere();
        add_moment(i, "moment-" + std::to_string(i));
    }
    if (end < range.moments.size() && form.Button(_("Later moments"))) {
        range.first_listed_index += kListedMomentsMax / 2;
        range.scroll_index = end;
    }
    form.EndGroup();
}

void AddTimeRange(Form& form, ExportRange& range, Micros& start, Micros& end, Micros limit,
                  const MsgId& text) {
    const View& view = form.view;
    form.Note(view.translator.Say(text, {{"start", TimeText(start)}, {"end", TimeText(end)}}));
    if (const std::optional<Rect> area = form.DrawnArea(48 * view.theme.scale)) {
        const Vec2 margin{view.theme.spacing.small, 0};  // For the handles.
        DrawTimelineRange(view, {area->min + margin, area->max - margin}, start, end);
    } else {
        if (const auto at = TimeSlider(form, range, _("Start time"), start, limit))
            start = std::max<Micros>(std::min(*at, end - raft::sim::kMillisecond), 0);
        if (const auto at = TimeSlider(form, range, _("End time"), end, limit))
            end = std::max(*at, start + raft::sim::kMillisecond);
    }
    end = std::min(end, limit);
}

// ---- The preview ----

bool StartsPreview(const View& view, ExportRange& range, const ExportRequest& request) {
    // A preview takes too long to follow a drag, or each key.
    const bool is_typing = ImGui::GetTime() < range.typing_ends_at;
    view.ui.needs_another_frame |= is_typing;
    const bool is_dragging = ImGui::IsMouseDown(ImGuiMouseButton_Left) || range.is_slider_held;
    if (range.previewed_request == request || is_dragging || is_typing) return false;
    range.previewed_request = request;
    return true;
}

void AddPreviewNotes(Form& form, const FigurePreview& preview) {
    const View& view = form.view;
    form.Note(view.translator.Say(preview.size));
    for (const raft::LocalizedText& warning : preview.warnings) {
        form.Paragraph(
            view.translator.Say(_("Warning: {text}"), {{"text", view.translator.Say(warning)}}),
            {.ink = Ink::kBad, .is_small = true});
    }
}

void AddPreviewPicture(Form& form, const FigurePreview& preview, ThemeKind theme,
                       float free_height) {
    const View& view = form.view;
    if (preview.display_list == nullptr) {
        return form.Paragraph(view.translator.Say(preview.error),
                              {.ink = Ink::kBad, .is_strong = true, .is_announced = true});
    }
    const auto draw = [&](Canvas& canvas, const Rect& area) {
        DrawFigurePreview(view.theme, canvas, area, *preview.display_list,
                          MakeTheme(theme).panel_fill);
    };
    const Vec2 room = form.room();
    form.Picture({.size = {room.x, std::max(room.y - free_height, 140 * view.theme.scale)},
                  .description = preview.alt_text,
                  .draw = draw});
}

}  // namespace render::views
