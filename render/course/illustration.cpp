// Arranges the picture of a lesson's page: the ring, the logs, or the server that the student
// plays.
#include <algorithm>
#include <cmath>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "render/actions/context_menu.h"
#include "render/actions/narration_actions.h"
#include "render/course/course.h"
#include "render/course/page_content.h"
#include "render/panels/panels.h"
#include "render/picture/parts/cluster_display.h"
#include "render/picture/parts/log_row.h"
#include "render/picture/parts/message_fields.h"
#include "render/picture/parts/shapes.h"
#include "render/picture/parts/tally.h"
#include "render/picture/picture.h"
#include "render/state/html_state.h"

namespace render::views {

namespace {

using Part = raft::sim::ScreenPart;

// Draws the latest client requests and their results, as many as fit, with the newest on the right.
void DrawRequests(const View& view, const Rect& area) {
    constexpr std::size_t kRequestsMax = 4;
    const Theme& theme = view.theme;
    BeginPanel("###asked", area, theme.stage_fill);
    ImguiCanvas canvas = WindowCanvas(view);
    const auto& requests = view.cluster.requests();
    const std::size_t first = requests.size() - std::min(requests.size(), kRequestsMax);
    TextStyle style{theme.text, theme.font_size.body, FontKind::kSemiBold};
    std::vector<std::pair<std::string, Color>> labels;
    float remaining_width = area.width() - theme.spacing.large;
    for (std::size_t i = requests.size(); i-- > first;) {
        const raft::sim::Request& request = requests[i];
        const bool succeeded = request.status == raft::sim::RequestStatus::kDone;
        const MsgId text = request.waiting()   ? _("{client}: {command} – waiting")
                           : !succeeded        ? _("{client}: {command} – not acknowledged")
                           : request.read_mode ? _("{client}: {command} – {value}")
                                               : _("{client}: {command} – acknowledged");
        const std::string label = view.translator.Say(
            text, {{"client", raft::PrintClient(request.client)},
                   {"command", view.translator.Say(request.Name())},
                   {"value", request.result_value.value_or(view.Say(_("none")))}});
        remaining_width -= canvas.MeasureText(label, style).x + 3 * theme.spacing.medium;
        if (remaining_width < 0 && !labels.empty()) break;
        const bool is_wrong = request.is_stale || request.violates_linearizability;
        labels.emplace(labels.begin(), label,
                       is_wrong    ? theme.alarm
                       : succeeded ? theme.success
                                   : theme.text);
    }
    float x = area.min.x + theme.spacing.large;
    for (const auto& [label, color] : labels) {
        style.color = color;
        const float label_width = canvas.MeasureText(label, style).x;
        const Rect pill{
            {x, area.center().y - 16 * theme.scale},
            {x + label_width + 2 * theme.spacing.medium, area.center().y + 16 * theme.scale}};
        FramedRect(canvas, pill, pill.height() / 2, theme.button_fill,
                   {color == theme.text ? theme.border : color, theme.thin_stroke});
        canvas.Text({x + theme.spacing.medium, pill.center().y}, label, style);
        x = pill.max.x + theme.spacing.medium;
    }
    EndPanel();
}

// Draws a card with a title and returns the top left of its content.
Vec2 DrawCard(const View& view, Canvas& canvas, const Rect& card, std::string_view title,
              float line_height) {
    const Theme& theme = view.theme;
    FramedRect(canvas, card, theme.corner_radius_large, theme.panel_fill,
               {theme.border, theme.thin_stroke});
    const Vec2 at = card.min + Vec2{theme.spacing.large, theme.spacing.small};
    const TextStyle style{theme.text, line_height * 0.75F, FontKind::kSemiBold};
    DrawEllipsized(canvas, at + Vec2{0, line_height * 0.6F}, title, style,
                   card.width() - 2 * theme.spacing.large);
    return at + Vec2{0, line_height * 1.2F};
}

// When the student plays a server: draws the incoming message and that server's state.
void DrawPlayedServer(const View& view, const Rect& area) {
    const Theme& theme = view.theme;
    const Narration& narration = view.app_state.narration;
    const raft::sim::Server& server = view.cluster.server(*narration.played_server);
    const raft::Node& node = server.node();
    BeginPanel("###you", area, theme.stage_fill);
    ImguiCanvas canvas = WindowCanvas(view);
    const float gap = theme.spacing.medium;
    const Rect cards_area = area.Inset(gap);
    const Target target{TargetKind::kMessage, narration.message_id, 0};
    const raft::sim::InFlightMessage* const in_flight_message = FlightAt(view.cluster, target);
    std::vector<raft::LocalizedText> lines;
    if (in_flight_message != nullptr) {
        lines = raft::explain::ParaphraseMessage(in_flight_message->message);
        lines.insert(lines.begin(), raft::FormatText(_("term {term}"),
                                                     {{"term", in_flight_message->message.term}}));
    }
    // Two titles, the message's fields, the server's variables, and its log with its indexes.
    const float rows = 2 * 1.2F + static_cast<float>(lines.size()) + 1 + 3.0F;
    const float line_height =
        std::min((cards_area.height() - 3 * gap) / rows, theme.font_size.large * 1.7F);
    const TextStyle text_style{theme.text, line_height * 0.62F};
    const auto write = [&](Vec2& at, const std::string& label) {
        DrawEllipsized(canvas, at + Vec2{0, line_height / 2}, label, text_style,
                       cards_area.max.x - at.x - gap);
        at.y += line_height;
    };
    const float message_height = (1.2F + static_cast<float>(lines.size())) * line_height + gap;
    if (in_flight_message != nullptr) {
        const raft::Message& message = in_flight_message->message;
        Vec2 at = DrawCard(view, canvas,
                           {cards_area.min, {cards_area.max.x, cards_area.min.y + message_height}},
                           view.translator.Say(_("{type} from {server}"),
                                               {{"type", raft::NameOf(raft::TypeOf(message))},
                                                {"server", view.translator.Server(message.from)}}),
                           line_height);
        for (const raft::LocalizedText& field : lines) write(at, view.translator.Say(field));
    }
    const auto vote = node.voted_for();
    const Rect server_card{
        {cards_area.min.x, cards_area.min.y + message_height + gap},
        {cards_area.max.x, cards_area.min.y + message_height + gap + 5.4F * line_height}};
    Vec2 at = DrawCard(view, canvas, server_card,
                       view.translator.Say(_("You are {server}"),
                                           {{"server", view.translator.Server(server.id())}}),
                       line_height);
    write(at, view.translator.Say(
                  _("currentTerm {term}, votedFor {server}, commitIndex {commit}"),
                  {{"term", std::to_string(node.current_term())},
                   {"server", vote ? view.translator.Server(*vote) : view.Say(_("none"))},
                   {"commit", std::to_string(node.commit_index())}}));
    LogRowLayout row{.top_left = at + Vec2{0, line_height * 0.65F},
                     .column_count = std::max<raft::Index>(node.log().last_index(), 3)};
    row.cell_height = line_height * 1.9F;
    row.row_pitch = row.cell_height * 1.2F;
    FitColumns(row, cards_area.max.x - gap - at.x, theme);
    for (raft::Index index = 1; index <= row.column_count; ++index) {
        view.AnchorAt(CellRect(theme, row, index), server.id(), index);
        canvas.Text({ColumnLeftX(row, index) + row.column_pitch / 2, at.y + line_height * 0.3F},
                    std::to_string(index),
                    {theme.text_muted, text_style.size * 0.9F, FontKind::kRegular, Align::kCenter});
    }
    DrawLog(view, canvas, node, row);
    EndPanel();
}

// Draws the way back from a lesson that was opened from another run, and removes it from `area`.
void DrawReturnBanner(const View& view, Rect& area) {
    const Theme& theme = view.theme;
    const Rect banner{area.min, {area.max.x, area.min.y + 34 * theme.scale}};
    BeginPanel("###return-banner", banner, theme.accent_soft);
    if (InvisibleButtonAt("###return", banner.Inset(theme.thick_stroke))) ReturnToOrigin(view);
    ImguiCanvas canvas = WindowCanvas(view);
    DrawEllipsized(
        canvas, {banner.min.x + theme.spacing.large, banner.center().y},
        std::string("◀ ") + view.Say(ReturnLabel(view)) + (view.ui.is_touch_input ? "" : " (Esc)"),
        {ImGui::IsItemHovered() ? theme.accent : theme.text, theme.font_size.body,
         FontKind::kSemiBold},
        banner.width() - 2 * theme.spacing.large);
    EndPanel();
    area.min.y = banner.max.y;
}

// A phone has no height to spare for a detail line, unless the status row is not on the canvas.
bool StatusRowHasMessage(const View& view) {
    return IsPhoneWidth(WindowSize().x, view.theme.scale) &&
           HtmlLayoutOf(view) != HtmlLayout::kLesson;
}

// Draws the example's label and the notes at the top of `area`, and removes that row from `area`.
// The row is there even if it is empty, so that a note never resizes the illustration.
void DrawStatusRow(const View& view, Rect& area) {
    const Theme& theme = view.theme;
    const raft::course::Example& example = view.app_state.narration.example;
    const Rect strip{area.min, {area.max.x, std::round(area.min.y + 26 * theme.scale)}};
    area.min.y = strip.max.y;
    BeginPanel("###example", strip, theme.stage_fill);
    ImguiCanvas canvas = WindowCanvas(view);
    Rect row{strip.min + Vec2{theme.spacing.medium, theme.spacing.tight},
             strip.max - Vec2{theme.spacing.medium, 0}};
    TextStyle style{{}, row.height() * 0.72F, FontKind::kSemiBold};
    const float label_width =
        canvas.MeasureText(example.Label().In(view.ui.settings.language), style).x +
        row.height() / 2;
    const auto width_of = [&](const StatusNote& note) {
        return canvas.MeasureText(note.text, style).x + style.size * (note.icon ? 2.0F : 0.8F);
    };
    const std::vector<StatusNote> notes =
        StatusNotes(view, IsPhoneWidth(strip.width(), theme.scale));
    float notes_width = 1;
    for (const StatusNote& note : notes) notes_width += width_of(note);
    style.size *= Clamp((row.width() - label_width) / notes_width, 0.5F, 1.0F);
    style.align = Align::kRight;
    for (const StatusNote& note : notes) {
        const Vec2 end{row.max.x, row.center().y};
        style.color = note.color;
        canvas.Text(end, note.text, style);
        row.max.x -= width_of(note);
        if (note.icon)
            DrawIcon(canvas, *note.icon, {row.max.x + 1.3F * style.size, end.y}, style.size,
                     note.color);
    }
    DrawExampleLabel(theme, canvas, example, view.ui.settings.language, row);
    EndPanel();
    if (!StatusRowHasMessage(view) || !view.Shows(Part::kRing) ||
        view.app_state.narration.played_server || DescribeFocusedMessage(view).title.empty())
        return;
    const float left =
        example.Label().In(view.ui.settings.language).empty() ? 0 : row.min.x + label_width;
    const float right = notes.empty() ? strip.max.x : row.max.x;
    if (right > left) DrawFocusedMessage(view, {{left, strip.min.y}, {right, strip.max.y}});
}

// Returns the part of `height` that the ring gets above the logs, on a phone or tablet in portrait
// orientation; nullopt if the logs need it all. A text that leaves less than `usual_height` takes
// its room from the logs for as long as all of them fit, so that the servers stay in place.
std::optional<float> StackedRingHeight(const View& view, float height, float usual_height) {
    const Narration& narration = view.app_state.narration;
    const auto rows = static_cast<float>(view.cluster.servers().size());
    const float line_height = view.theme.font_size.small;
    float logs_height = narration.played_server ? height / 2 : (rows * 1.4F + 2.4F) * line_height;
    // The two tallies of a joint configuration; see `LessonLogsFitTallies`.
    if (rows > 3 && view.style.tally_place == TallyPlace::kLogs)
        logs_height += 2 * kTallyLineHeight * line_height;
    // The marks for nextIndex and matchIndex need two lines below each log, and the key.
    const float progress_height = (rows * 3.55F + 3.6F) * line_height;
    const bool shows_progress = narration.visible_parts && view.Shows(Part::kProgress);
    // In less room the servers would shrink to dots. The logs give up the room for a detail line.
    const float room_min = 96 * view.theme.scale;
    const float ring_height_min = room_min + (StatusRowHasMessage(view) ? 0 : 2 * line_height);
    if (usual_height - progress_height >= room_min && !narration.played_server) {
        if (shows_progress || ExampleShows(view, Part::kProgress))
            logs_height = std::min(progress_height, height - ring_height_min);
    } else if (shows_progress && !narration.played_server) {
        if (!view.StudentHasControl() && !view.subject.asks_for_target) return std::nullopt;
        logs_height = progress_height;
    }
    // A few logs keep room for two lines in a cell. More servers need a larger ring.
    const float share = rows <= 3 ? 0.55F : 0.59F;
    const float least = Clamp(76 * view.theme.scale, height * 0.3F, height / 2);  // For the names.
    return Clamp(height - logs_height, least, std::max(usual_height * share, least));
}

}  // namespace

void DrawLessonPicture(const View& view, Rect area, float usual_bottom) {
    const bool plays_server = view.app_state.narration.played_server.has_value();
    // On a phone, the cards of the played server need the whole picture to be legible.
    const bool shows_ring =
        plays_server ? !IsPhoneWidth(area.width(), view.theme.scale) : view.Shows(Part::kRing);
    const bool shows_slider = view.app_state.narration.visible_parts && view.Shows(Part::kWaiting);
    const bool shows_logs = view.Shows(Part::kLogs) || plays_server || shows_slider;
    BeginPanel("###lesson-stage", area, view.theme.stage_fill);
    EndPanel();
    if (DrawSlideContent(view, area)) return;
    // The ring draws the clients itself.
    if (!shows_ring && !plays_server && view.Shows(Part::kClients) &&
        view.app_state.narration.visible_parts) {
        const float requests_height = 44 * view.theme.scale;
        DrawRequests(view, {{area.min.x, area.max.y - requests_height}, area.max});
        area.max.y -= requests_height;
    }
    Rect ring_area = area;
    Rect side_area = area;
    const float usual_height = usual_bottom - area.min.y;
    const bool has_room_for_logs =
        shows_logs || ExampleShows(view, Part::kLogs) || ExampleShows(view, Part::kWaiting);
    if (shows_ring && has_room_for_logs && usual_height > area.width() * 0.7F) {
        const std::optional<float> ring_height =
            StackedRingHeight(view, area.height(), usual_height);
        if (!ring_height) return DrawLogs(view, area);
        // Until the logs appear, the cards of the disks can use their room.
        if (shows_logs || !view.Shows(Part::kDisks))
            ring_area.max.y = side_area.min.y = area.min.y + *ring_height;
    } else if (shows_ring && has_room_for_logs) {
        ring_area.max.x = side_area.min.x =
            area.max.x -
            area.width() * (HasLongLogs(view) && !plays_server ? kLongLogsFraction : 0.48F);
    }
    // Until the logs appear, the cluster has its later size, in the middle.
    if (!shows_logs) {
        const Vec2 shift = area.center() - ring_area.center();
        ring_area = {ring_area.min + shift, ring_area.max + shift};
    }
    if (shows_ring && StatusRowHasMessage(view)) {
        DrawRing(view, ring_area);
    } else if (shows_ring) {
        DrawRingWithDetailLine(view, ring_area);
    }
    if (plays_server) {
        DrawPlayedServer(view, side_area);
    } else if (shows_slider) {
        DrawTimeoutTradeoff(view, side_area);
    } else if (shows_logs) {
        DrawLogs(view, side_area);
    }
}

void DrawIllustration(const View& view, Rect area, float usual_bottom) {
    if (NeedsReturnButton(view)) DrawReturnBanner(view, area);
    DrawStatusRow(view, area);
    view.ViewState<LessonLayout>() = {area};
    DrawLessonPicture(view, area, usual_bottom);
}

}  // namespace render::views
