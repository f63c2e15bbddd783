// The clients view: each operation as an interval from invocation to response, as in diagrams of
// linearizability, and below them the read leases.
#include <algorithm>
#include <cmath>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "render/picture/parts/cluster_display.h"
#include "render/picture/parts/shapes.h"
#include "render/picture/picture.h"
#include "render/picture/timelines/time_axis.h"

namespace render::views {

namespace {

namespace sim = raft::sim;
using sim::Micros;
using sim::RequestStatus;
using sim::RequestStep;

// In unscaled pixels.
constexpr float kNameColumnWidthMax = 120;
constexpr float kClientsRowHeight = 34;
constexpr float kClientsBarHeight = 20;
constexpr float kClientsAxisHeight = 22;
constexpr float kClientsFooterHeight = 26;
constexpr float kLeaseRowHeight = 20;
constexpr float kRetryMarkOverhang = 2;  // Above and below the bar.
// The limits of zooming, in microseconds.
constexpr double kSpanMin = 2'000;
constexpr double kSpanMax = 600'000'000;

struct ClientsState {
    double visible_duration = sim::kSecond / 2.0;  // In microseconds.
    std::optional<double> range_end{};             // The right end; nullopt follows the clock.
    sim::RequestId hovered_request_id = 0;         // 0 if there is none.
};

// ---- Operations, reconstructed from the recent events ----

struct Operation {
    sim::RequestId id = 0;
    raft::ClientId client{};
    std::string command{};      // "write x=1", "read x"
    std::string result_text{};  // Empty while pending.
    std::optional<raft::ReadMode> read_mode{};
    std::optional<raft::NodeId> server{};  // The first server contacted.
    RequestStatus status = RequestStatus::kWaiting;
    Micros sent_at = 0;
    Micros ended_at = 0;                // The current time while pending.
    std::vector<Micros> retry_times{};  // Times of retries and redirects.
    std::vector<Micros> loss_times{};   // When its request or a reply was lost.
    sim::EventId last_event_id = 0;     // Its response, or its latest step.
    bool violates_linearizability = false;
    bool stale = false;
    std::size_t row = 0;  // Concurrent operations go in different rows.
};

struct ClientLane {
    raft::ClientId client{};
    std::vector<Operation> operations{};
    std::size_t row_count = 1;
    std::size_t omitted_count = 0;  // Older operations in range that are not drawn.
};

void TakeStep(const sim::Event& event, const sim::RequestEvent& step, const Translator& translator,
              Operation& operation) {
    if (operation.status != RequestStatus::kWaiting) return;  // Ignore late duplicates.
    if (operation.id == 0) {
        operation.id = step.request_id;
        operation.client = step.client;
        operation.command = translator.Say(step.Name());
        operation.server = event.server;
        operation.sent_at = event.at;
    } else if (step.step == RequestStep::kRetried || step.step == RequestStep::kRedirected ||
               step.step == RequestStep::kRejectedStale) {
        operation.retry_times.push_back(event.at);
    }
    if (step.fate == sim::MessageFate::kLost || step.fate == sim::MessageFate::kDropped ||
        step.step == RequestStep::kForwardLost || step.step == RequestStep::kRelayLost)
        operation.loss_times.push_back(event.at);
    if (step.read_mode) operation.read_mode = step.read_mode;
    operation.last_event_id = event.id;
    if (step.step != RequestStep::kAnswered) return;
    operation.status = step.status;
    operation.ended_at = event.at;
    const bool succeeded = step.status == RequestStatus::kDone;
    const MsgId status_title = StatusTitle(step.status);
    operation.stale = step.is_stale;
    operation.result_text =
        succeeded && step.value
            ? *step.value
            : translator.Say(succeeded && step.read_mode ? _("none") : status_title);
}

// Returns all operations, ordered by invocation.
std::map<sim::RequestId, Operation> AllOperations(const PictureView& view) {
    std::map<sim::RequestId, Operation> operations;
    std::vector<sim::EventId> violating_events;
    for (const sim::Event& event : view.past.recent_events.major_events()) {
        const auto* step = std::get_if<sim::RequestEvent>(&event.body);
        if (step != nullptr && step->step != RequestStep::kExecutedAgain) {
            TakeStep(event, *step, view.translator, operations[step->request_id]);
        }
        const auto* violation = std::get_if<sim::ViolationEvent>(&event.body);
        if (violation == nullptr || violation->property != raft::Property::kLinearizability)
            continue;
        violating_events.push_back(event.cause);
        violating_events.push_back(violation->conflicting_event);
    }
    // A request has no event until it is sent, and only recent events are kept.
    for (const sim::Request& request : view.cluster.requests()) {
        if (!request.waiting() || operations.contains(request.id)) continue;
        operations[request.id] = {.id = request.id,
                                  .client = request.client,
                                  .command = view.translator.Say(request.Name()),
                                  .read_mode = request.read_mode,
                                  .sent_at = request.created_at};
    }
    for (auto& [id, operation] : operations) {
        if (operation.status == RequestStatus::kWaiting) operation.ended_at = view.cluster.now();
        operation.violates_linearizability =
            std::ranges::count(violating_events, operation.last_event_id) > 0;
    }
    return operations;
}

// Assigns concurrent operations to different rows, up to a limit.
void StackOperations(ClientLane& lane) {
    constexpr std::size_t kRowsMax = 4;
    std::vector<Micros> row_free_times;
    for (Operation& operation : lane.operations) {
        std::size_t row = 0;
        while (row < row_free_times.size() && row_free_times[row] > operation.sent_at) row += 1;
        row = std::min(row, kRowsMax - 1);
        if (row >= row_free_times.size()) row_free_times.resize(row + 1, 0);
        row_free_times[row] = std::max(row_free_times[row], operation.ended_at);
        operation.row = row;
    }
    lane.row_count = std::max<std::size_t>(row_free_times.size(), 1);
}

// Returns a lane for each client that has an operation overlapping the range.
std::vector<ClientLane> LanesWithin(const PictureView& view, double from, double to) {
    constexpr std::size_t kDrawnMax = 300;
    std::map<raft::ClientId, ClientLane> lanes;
    for (auto& [id, operation] : AllOperations(view)) {
        const bool is_out_of_range = static_cast<double>(operation.ended_at) < from ||
                                     static_cast<double>(operation.sent_at) > to;
        if (!is_out_of_range) lanes[operation.client].operations.push_back(std::move(operation));
    }
    std::vector<ClientLane> visible_lanes;
    for (auto& [client, lane] : lanes) {
        lane.client = client;
        lane.omitted_count = lane.operations.size() - std::min(lane.operations.size(), kDrawnMax);
        lane.operations.erase(
            lane.operations.begin(),
            lane.operations.begin() + static_cast<std::ptrdiff_t>(lane.omitted_count));
        StackOperations(lane);
        visible_lanes.push_back(std::move(lane));
    }
    return visible_lanes;
}

// ---- Texts ----

MsgId WordsOf(raft::sim::Client::SessionState session) {
    switch (session) {
        case raft::sim::Client::SessionState::kNone:
            return _("no session");
        case raft::sim::Client::SessionState::kOpening:
            return _("opening session");
        case raft::sim::Client::SessionState::kOpen:
            return _("session · serial {n}");
        case raft::sim::Client::SessionState::kExpired:
            return _("session expired");
    }
    RAFT_CHECK(false);
}

std::string SessionOf(const PictureView& view, raft::ClientId id) {
    for (const sim::Client& client : view.cluster.clients()) {
        if (client.id != id) continue;
        return view.translator.Say(WordsOf(client.session_state),
                                   {{"n", std::to_string(client.last_serial)}});
    }
    return {};
}

std::vector<std::string> OperationHint(const PictureView& view, const Operation& operation) {
    const auto say = [&](const MsgId& text, const Placeholders& placeholders) {
        return view.translator.Say(text, placeholders);
    };
    std::vector<std::string> lines{raft::PrintClient(operation.client) + "  " + operation.command};
    if (operation.read_mode) {
        lines.push_back(
            say(_("Read mode: {mode}"), {{"mode", raft::NameOf(*operation.read_mode)}}));
    }
    if (operation.server) {
        lines.push_back(say(_("Sent at {time}; server: {server}"),
                            {{"time", TimeText(operation.sent_at)},
                             {"server", view.translator.Server(*operation.server)}}));
    }
    if (!operation.retry_times.empty()) {
        const std::string attempt_count = std::to_string(operation.retry_times.size() + 1);
        lines.push_back(say(_("Sent {n} times"), {{"n", attempt_count}}));
    }
    for (std::size_t i = 0; i < std::min<std::size_t>(operation.loss_times.size(), 3); ++i) {
        lines.push_back(
            say(_("A message was lost at {time}"), {{"time", TimeText(operation.loss_times[i])}}));
    }
    if (operation.status == RequestStatus::kWaiting) {
        const Micros length = view.cluster.now() - operation.sent_at;
        lines.push_back(say(_("Waiting for {length}"), {{"length", DurationText(length)}}));
    } else {
        lines.push_back(
            say(_("Finished at {time}: {answer}"),
                {{"time", TimeText(operation.ended_at)}, {"answer", operation.result_text}}));
    }
    if (operation.violates_linearizability) {
        lines.push_back(
            say(_("Not linearizable: no order of the operations explains this result"), {}));
    }
    if (operation.stale)
        lines.push_back(say(_("Stale: a newer value was committed before this read began."), {}));
    return lines;
}

// ---- The time axis ----

struct ClientsFrame {
    const PictureView& view;
    ClientsState& state;
    double from = 0;  // The visible range in microseconds.
    double to = 0;
    Rect plot_area{};  // Right of the names.

    [[nodiscard]] float X(double at) const {
        const double fraction = (at - from) / std::max(to - from, 1.0);
        return plot_area.min.x + static_cast<float>(fraction) * plot_area.width();
    }
    [[nodiscard]] float X(Micros at) const { return X(static_cast<double>(at)); }
};

void DrawClientsAxis(const ClientsFrame& frame, Canvas& canvas, float y, float bottom) {
    const Theme& theme = frame.view.theme;
    const TextStyle style{theme.text_muted, theme.font_size.tiny, FontKind::kRegular,
                          Align::kCenter};
    // Space the ticks so that their labels do not touch.
    const float width = canvas.MeasureText("100.000 ms", style).x * 1.2F;
    const double step = TickStep(frame.to - frame.from, frame.plot_area.width(), width);
    for (double at = std::ceil(std::max(frame.from, 0.0) / step) * step; at <= frame.to;
         at += step) {
        const float x = frame.X(at);
        canvas.Line({x, y + kClientsAxisHeight * theme.scale / 2}, {x, bottom},
                    {theme.track_fill, theme.thin_stroke});
        const std::string text = TickLabel(at, step);
        const float half = canvas.MeasureText(text, style).x / 2;
        if (x - half < frame.plot_area.min.x - theme.spacing.large) continue;
        if (x + half > frame.plot_area.max.x) continue;
        canvas.Text({x, y}, text, style);
    }
    const float now_x = frame.X(frame.view.cluster.now());
    if (!frame.view.style.time_range && now_x >= frame.plot_area.min.x &&
        now_x <= frame.plot_area.max.x) {
        canvas.Line({now_x, y + kClientsAxisHeight * theme.scale / 2}, {now_x, bottom},
                    {theme.accent, theme.normal_stroke});
    }
}

// ---- Operations ----

Color OperationColor(const Theme& theme, RequestStatus status) {
    if (status == RequestStatus::kWaiting) return theme.accent;
    return status == RequestStatus::kDone ? theme.success : theme.text_muted;
}

// Marks the end of an operation with an icon, so that its state does not depend on color: an
// arrowhead while it waits, a cross if it did not succeed, and a warning if it is not linearizable.
void DrawOperationSign(const PictureView& view, Canvas& canvas, const Rect& box,
                       RequestStatus status, bool violates_linearizability) {
    const Theme& theme = view.theme;
    const float size = theme.font_size.tiny;
    const Vec2 corner{box.max.x, box.min.y};
    if (status == RequestStatus::kWaiting) {
        const Vec2 end{box.max.x, box.center().y};
        DrawArrowHead(canvas, end, end + Vec2{size * 0.35F, 0}, size * 0.35F, 1, theme.accent);
    } else if (status != RequestStatus::kDone) {
        canvas.Disc(corner, size * 0.45F, theme.panel_fill);
        DrawIcon(canvas, Icon::kCross, corner, size * 0.7F, theme.text_muted);
    }
    if (!violates_linearizability) return;
    canvas.Disc(corner, size * 0.6F, theme.panel_fill);
    DrawIcon(canvas, Icon::kWarning, corner, size, theme.alarm);
}

// Draws a command as a box and a read as a rounded box.
Rect DrawOperation(const ClientsFrame& frame, Canvas& canvas, const Operation& operation, float y) {
    constexpr float kBarWidthMin = 3;  // In unscaled pixels.
    const Theme& theme = frame.view.theme;
    const float half = kClientsBarHeight * theme.scale / 2;
    const Rect& plot_area = frame.plot_area;
    const float left = Clamp(frame.X(operation.sent_at), plot_area.min.x, plot_area.max.x);
    const float right = Clamp(frame.X(operation.ended_at), left + kBarWidthMin * theme.scale,
                              std::max(plot_area.max.x, left + kBarWidthMin * theme.scale));
    const Rect box{{left, y - half}, {right, y + half}};
    const bool succeeded = operation.status == RequestStatus::kDone;
    const Color color =
        operation.violates_linearizability ? theme.alarm : OperationColor(theme, operation.status);
    const float corner_radius = operation.read_mode ? half : theme.corner_radius_small / 2;
    canvas.FillRect(box, corner_radius,
                    operation.violates_linearizability            ? theme.alarm_soft
                    : succeeded                                   ? theme.success_soft
                    : operation.status == RequestStatus::kWaiting ? theme.accent_soft
                                                                  : theme.track_fill);
    Stroke outline{color, theme.normal_stroke};
    if (operation.id == frame.state.hovered_request_id) outline.width *= 1.6F;
    canvas.StrokeRect(box, corner_radius, outline);
    for (const Micros retry_time : operation.retry_times) {
        const float x = frame.X(retry_time);
        if (x < plot_area.min.x || x > plot_area.max.x) continue;
        canvas.Line({x, box.min.y - kRetryMarkOverhang * theme.scale},
                    {x, box.max.y + kRetryMarkOverhang * theme.scale},
                    {color, theme.normal_stroke * 1.4F});
    }
    for (const Micros loss_time : operation.loss_times) {
        const Vec2 at{frame.X(loss_time), box.min.y};
        if (at.x < plot_area.min.x || at.x > plot_area.max.x) continue;
        canvas.Disc(at, theme.font_size.tiny * 0.45F, theme.panel_fill);
        DrawIcon(canvas, Icon::kCross, at, theme.font_size.tiny * 0.7F, theme.alarm);
    }
    DrawOperationSign(frame.view, canvas, box, operation.status,
                      operation.violates_linearizability);
    return box;
}

// Labels the interval inside, or after it up to `right_limit`. If space is short, drops the read
// mode first and then the result.
void DrawOperationLabel(const ClientsFrame& frame, Canvas& canvas, const Operation& operation,
                        const Rect& box, float right_limit) {
    const Theme& theme = frame.view.theme;
    const TextStyle style{theme.text, theme.font_size.tiny, FontKind::kSemiBold};
    const float pad = theme.spacing.tight;
    const std::string mode =
        operation.read_mode ? std::string(" · ") + raft::NameOf(*operation.read_mode) : "";
    const std::string stale_suffix =
        operation.stale ? std::string(" ") + frame.view.Say(_("(stale)")) : "";
    const std::string answer =
        operation.result_text.empty() ? "" : " → " + operation.result_text + stale_suffix;
    for (const std::string& label :
         {operation.command + mode + answer, operation.command + answer, operation.command}) {
        const float width = canvas.MeasureText(label, style).x;
        const bool fits_inside = width <= box.width() - 2 * pad;
        if (!fits_inside && box.max.x + 2 * pad + width > right_limit) continue;
        const float x = fits_inside ? box.min.x + pad : box.max.x + pad;
        canvas.Text({x, box.center().y}, label, style);
        return;
    }
    frame.view.ReportOmittedLabels(1);
}

// Returns the x at which the row's next operation begins, or the lane ends.
float RoomUntil(const ClientsFrame& frame, const ClientLane& lane, std::size_t operation_index) {
    const std::size_t row = lane.operations[operation_index].row;
    for (std::size_t i = operation_index + 1; i < lane.operations.size(); ++i) {
        if (lane.operations[i].row == row) {
            return std::min(frame.X(lane.operations[i].sent_at), frame.plot_area.max.x);
        }
    }
    return frame.plot_area.max.x;
}

void DrawClientName(const ClientsFrame& frame, Canvas& canvas, const ClientLane& lane, Vec2 at) {
    const Theme& theme = frame.view.theme;
    at.y += theme.font_size.body * 0.7F;
    canvas.Text(at, raft::PrintClient(lane.client),
                {theme.text, theme.font_size.body, FontKind::kSemiBold});
    const std::string detail = lane.omitted_count > 0 ? std::to_string(lane.omitted_count) + " " +
                                                            frame.view.Say(_("more"))
                                                      : SessionOf(frame.view, lane.client);
    DrawEllipsized(canvas, at + Vec2{0, theme.font_size.tiny * 1.25F}, detail,
                   {theme.text_muted, theme.font_size.tiny},
                   frame.plot_area.min.x - at.x - theme.spacing.small);
}

// The wheel zooms around the pointer, a drag pans, and a click opens "why?" or "why not?".
void HandleClientsPointer(const ClientsFrame& frame, const Operation* hovered_operation) {
    constexpr float kClickSlop = 4;  // A pointer that has moved this many pixels is dragging.
    ClientsState& state = frame.state;
    const ImGuiIO& io = ImGui::GetIO();
    const double span = frame.to - frame.from;
    const float width = std::max(frame.plot_area.width(), 1.0F);
    if (ImGui::IsItemHovered() && !io.KeyCtrl && std::abs(io.MouseWheel) > 0 &&
        hovered_operation == nullptr) {
        const double zoomed_span = Clamp(span * std::pow(0.8, io.MouseWheel), kSpanMin, kSpanMax);
        const double fraction = Clamp((io.MousePos.x - frame.plot_area.min.x) / width, 0.0F, 1.0F);
        if (state.range_end)
            state.range_end = frame.from + span * fraction + zoomed_span * (1 - fraction);
        state.visible_duration = zoomed_span;
    }
    if (ImGui::IsItemActive() && ImGui::IsMouseDragging(ImGuiMouseButton_Left, kClickSlop)) {
        const double to = frame.to - io.MouseDelta.x / width * span;
        const bool is_in_past = to < static_cast<double>(frame.view.cluster.now());
        state.visible_duration = span;
        state.range_end = is_in_past ? std::optional(std::max(to, span)) : std::nullopt;
    }
    state.hovered_request_id =
        ImGui::IsItemHovered() && hovered_operation != nullptr ? hovered_operation->id : 0;
    if (ImGui::IsItemHovered() && ImGui::IsMouseReleased(ImGuiMouseButton_Left) &&
        hovered_operation != nullptr &&
        !ImGui::IsMouseDragging(ImGuiMouseButton_Left, kClickSlop)) {
        if (hovered_operation->status == RequestStatus::kWaiting) {
            OpenWhyNot(frame.view,
                       {.kind = sim::Goal::Kind::kAnswered, .client = hovered_operation->client});
        } else {
            frame.view.PostIntent(AskWhy{hovered_operation->last_event_id});
        }
    }
}

void DrawClientLanes(const ClientsFrame& frame, const std::vector<ClientLane>& lanes,
                     const Rect& body) {
    const Theme& theme = frame.view.theme;
    const float row_height = kClientsRowHeight * theme.scale;
    // Transparent, so that the axis shows through.
    BeginPanel("###client-lanes", body, Color{0, 0, 0, 0}, true);
    const Vec2 start = FromImgui(ImGui::GetCursorScreenPos());
    float height = theme.spacing.small;
    for (const ClientLane& lane : lanes) {
        height += static_cast<float>(lane.row_count) * row_height + theme.spacing.small;
    }
    ImGui::InvisibleButton("###client-time", {body.width(), std::max(height, body.height())});
    ImguiCanvas canvas = WindowCanvas(frame.view);
    const Vec2 pointer = FromImgui(ImGui::GetMousePos());
    const Operation* hovered_operation = nullptr;
    std::vector<std::string> tooltip_lines;
    std::vector<Vec2> violation_centers;
    float y = start.y + theme.spacing.small;
    for (const ClientLane& lane : lanes) {
        DrawClientName(frame, canvas, lane, {body.min.x + theme.spacing.large, y});
        for (std::size_t i = 0; i < lane.operations.size(); ++i) {
            const Operation& operation = lane.operations[i];
            const float middle = y + (static_cast<float>(operation.row) + 0.5F) * row_height;
            const Rect box = DrawOperation(frame, canvas, operation, middle);
            DrawOperationLabel(frame, canvas, operation, box, RoomUntil(frame, lane, i));
            if (operation.violates_linearizability) violation_centers.push_back(box.center());
            if (box.Inset(-2).Contains(pointer)) hovered_operation = &operation;
            if (operation.id == frame.state.hovered_request_id)
                tooltip_lines = OperationHint(frame.view, operation);
        }
        y += static_cast<float>(lane.row_count) * row_height + theme.spacing.small;
    }
    for (std::size_t i = 1; i < violation_centers.size(); ++i) {
        canvas.Line(violation_centers[i - 1], violation_centers[i],
                    {theme.alarm, theme.normal_stroke * 1.4F});
    }
    const bool hovered = ImGui::IsItemHovered();
    HandleClientsPointer(frame, hovered_operation);
    EndPanel();
    if (hovered && !ImGui::IsMouseDown(ImGuiMouseButton_Left))
        DrawTooltip(frame.view, tooltip_lines);
}

// Draws as much of the legend as fits.
void DrawClientsKey(const PictureView& view, Canvas& canvas, Vec2 at, float right) {
    const Theme& theme = view.theme;
    const TextStyle style{theme.text_muted, theme.font_size.tiny};
    const auto sample = [&](const MsgId& text, bool is_read, RequestStatus status, bool has_retry) {
        const char* label = view.Say(text);
        const float width = 26 * theme.scale;
        const float needed_width = width + theme.spacing.tight + canvas.MeasureText(label, style).x;
        if (at.x + needed_width > right) return;
        const float half = 6 * theme.scale;
        const Rect box{at - Vec2{0, half}, at + Vec2{width, half}};
        const Color color = OperationColor(theme, status);
        canvas.StrokeRect(box, is_read ? half : theme.corner_radius_small / 2,
                          {color, theme.normal_stroke});
        if (has_retry) {
            canvas.Line({box.center().x, box.min.y - kRetryMarkOverhang * theme.scale},
                        {box.center().x, box.max.y + kRetryMarkOverhang * theme.scale},
                        {color, theme.normal_stroke * 1.4F});
        }
        DrawOperationSign(view, canvas, box, status, false);
        canvas.Text({at.x + width + theme.spacing.tight, at.y}, label, style);
        at.x += needed_width + theme.spacing.large;
    };
    sample(_("command"), false, RequestStatus::kDone, false);
    sample(_("read"), true, RequestStatus::kDone, false);
    sample(_("waiting"), false, RequestStatus::kWaiting, false);
    sample(_("not acknowledged"), false, RequestStatus::kLost, false);
    sample(_("retry"), false, RequestStatus::kDone, true);
}

// ---- Leases ----

std::vector<const sim::Server*> LeaseHolders(const sim::Cluster& cluster) {
    std::vector<const sim::Server*> holders;
    for (const sim::Server& server : cluster.servers()) {
        if (LeaseLeft(cluster, server)) holders.push_back(&server);
    }
    return holders;
}

void DrawLeases(const ClientsFrame& frame, Canvas& canvas,
                const std::vector<const sim::Server*>& holders, Vec2 at, float right) {
    const PictureView& view = frame.view;
    const Theme& theme = view.theme;
    const float pitch = kLeaseRowHeight * theme.scale;
    canvas.Text(at + Vec2{0, pitch / 2}, view.Say(_("Leases")),
                {theme.text_muted, theme.font_size.small, FontKind::kSemiBold});
    for (const sim::Server* server : holders) {
        at.y += pitch;
        const float y = at.y + pitch / 2;
        DrawEllipsized(canvas, {at.x, y}, view.translator.Server(server->id()),
                       {theme.text, theme.font_size.small, FontKind::kSemiBold},
                       frame.plot_area.min.x - at.x - theme.spacing.tight);
        const raft::Node& node = server->node();
        const Micros time_left = *LeaseLeft(view.cluster, *server);
        const bool is_follower_lease =
            node.options().follower_lease_duration > 0 && node.leading() == nullptr;
        const Micros lease_duration = is_follower_lease ? node.options().follower_lease_duration
                                                        : node.options().election_timeout_min;
        const float fraction =
            lease_duration > 0 ? static_cast<float>(time_left) / static_cast<float>(lease_duration)
                               : 0.0F;
        const float width = std::max(right - 110 * theme.scale - frame.plot_area.min.x, 1.0F);
        const Rect track{{frame.plot_area.min.x, y - 4 * theme.scale},
                         {frame.plot_area.min.x + width, y + 4 * theme.scale}};
        DrawProgressBar(canvas, theme, track, fraction);
        canvas.Text({track.max.x + theme.spacing.small, y},
                    view.translator.Say(_("{length} left", "a lease"),
                                        {{"length", DurationText(time_left)}}),
                    {theme.text_muted, theme.font_size.small});
    }
}

// Returns the visible range: the user's choice, or else the recent past with a small margin ahead.
ClientsFrame FrameOf(const PictureView& view) {
    constexpr double kLookaheadFraction = 0.2;  // Leaves room for the label of the latest request.
    ClientsState& state = view.ViewState<ClientsState>();
    if (const std::optional<TimeRange>& range = view.style.time_range) {
        const auto& requests = view.cluster.requests();
        const bool shows_all_requests = !range->has_explicit_start && !requests.empty();
        const auto from =
            static_cast<double>(shows_all_requests ? requests.front().created_at : range->start);
        // Leave space for the last operation's label.
        return {view, state, from,
                from + std::max(static_cast<double>(range->end) - from, 1e3) * 1.25};
    }
    const double lookahead_time =
        static_cast<double>(view.cluster.now()) + state.visible_duration * kLookaheadFraction;
    const double to = state.range_end.value_or(std::max(lookahead_time, state.visible_duration));
    return {view, state, to - state.visible_duration, to};
}

}  // namespace

void DrawClients(const PictureView& view, const Rect& area) {
    constexpr float kFooterlessHeightMax = 200;  // Of the panel, in unscaled pixels.
    if (DrawNotRecorded(view, area, Knowledge::kInternals)) return;
    const Theme& theme = view.theme;
    BeginPanel("###clients", area, theme.panel_fill);
    ImguiCanvas canvas = WindowCanvas(view);
    const float scale = theme.scale;
    const float footer_height =
        area.height() > kFooterlessHeightMax * scale ? kClientsFooterHeight * scale : 0;
    const auto holders = LeaseHolders(view.cluster);
    const float leases_height =
        holders.empty() ? 0 : (static_cast<float>(holders.size()) + 1) * kLeaseRowHeight * scale;
    const float bottom = area.max.y - footer_height -
                         std::min(leases_height, area.height() * 0.45F) - theme.spacing.tight;
    const float top = area.min.y + kClientsAxisHeight * scale;
    ClientsFrame frame = FrameOf(view);
    frame.plot_area = {
        {area.min.x + std::min(kNameColumnWidthMax * scale, area.width() * 0.28F), top},
        {area.max.x - theme.spacing.large, bottom}};
    const std::vector<ClientLane> lanes = LanesWithin(view, frame.from, frame.to);
    if (lanes.empty()) {
        DrawWrappedText(
            view, area.min + Vec2{theme.spacing.large, theme.spacing.large},
            view.Say(view.cluster.requests().empty() && view.style.shows_controls
                         ? _("No client has sent a request yet. Click Write to send one.")
                         : _("There are no client requests in this time range.")),
            FontKind::kRegular, theme.font_size.small, theme.text_muted,
            area.width() - 2 * theme.spacing.large);
    } else {
        DrawClientsAxis(frame, canvas, area.min.y + kClientsAxisHeight * scale / 2, bottom);
        if (footer_height > 0 && view.style.shows_key) {
            DrawClientsKey(view, canvas,
                           {area.min.x + theme.spacing.large, area.max.y - footer_height / 2},
                           area.max.x - theme.spacing.small);
        }
        DrawClientLanes(frame, lanes, {{area.min.x, top}, {area.max.x, bottom}});
    }
    if (leases_height > 0) {
        canvas.PushClip({{area.min.x, bottom}, {area.max.x, area.max.y - footer_height}});
        DrawLeases(frame, canvas, holders,
                   {area.min.x + theme.spacing.large, bottom + theme.spacing.tight},
                   area.max.x - theme.spacing.large);
        canvas.PopClip();
    }
    EndPanel();
}

}  // namespace render::views
