// The clients view: each operation as an interval from invocation to response, as in diagrams of
// linearizability, and below them the read leases.
#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "raft/sim/script/script.h"
#include "render/views/cluster_display.h"
#include "render/views/panels/why_not_card.h"
#include "render/views/shapes.h"
#include "render/views/views.h"

namespace render::views {

namespace {

namespace sim = raft::sim;
using sim::Micros;
using sim::RequestStatus;
using sim::RequestStep;

constexpr float kLabels = 120;  // Maximum width of the name column.
constexpr float kClientsRow = 34;
constexpr float kClientsBar = 20;
constexpr float kClientsAxis = 22;
constexpr float kClientsFoot = 26;
constexpr float kLease = 20;
constexpr double kSpanMin = 2'000;
constexpr double kSpanMax = 600'000'000;

struct ClientsState {
    double span = sim::kSecond / 2.0;  // The visible duration in microseconds.
    std::optional<double> to{};        // The right end; nullopt follows the clock.
    sim::RequestId hovered = 0;        // The hovered operation, or 0.
};

// ---- Operations, reconstructed from the story's events ----

struct Operation {
    sim::RequestId id = 0;
    raft::ClientId client{};
    std::string command{};  // "put x 1", "get x"
    std::string answer{};   // Empty while pending.
    std::optional<raft::ReadMode> read{};
    std::optional<raft::NodeId> server{};  // The first server contacted.
    RequestStatus status = RequestStatus::kWaiting;
    Micros asked_at = 0;
    Micros ended_at = 0;                // The current time while pending.
    std::vector<Micros> asked_again{};  // Times of retries and redirects.
    sim::EventId event = 0;             // Its response, or its latest step.
    bool clashes = false;               // Part of a linearizability violation.
    bool stale = false;
    std::size_t row = 0;  // Concurrent operations go in different rows.
};

struct ClientLane {
    raft::ClientId client{};
    std::vector<Operation> operations{};
    std::size_t rows = 1;
    std::size_t left_out = 0;  // Older operations in range that are not drawn.
};

void TakeStep(const sim::Event& event, const sim::RequestEvent& step, const Translator& translator,
              Operation& operation) {
    if (operation.id == 0) {
        operation.id = step.request;
        operation.client = step.client;
        operation.command = step.command;
        operation.server = event.server;
        operation.asked_at = event.at;
    } else if (step.step == RequestStep::kRetried || step.step == RequestStep::kRedirected ||
               step.step == RequestStep::kRejectedStale) {
        operation.asked_again.push_back(event.at);
    }
    if (step.read) operation.read = step.read;
    operation.event = event.id;
    if (step.step != RequestStep::kAnswered) return;
    operation.status = step.status;
    operation.ended_at = event.at;
    const bool done = step.status == RequestStatus::kDone;
    const MsgId end = StatusTitle(step.status);
    operation.stale = step.stale;
    operation.answer =
        done && step.value ? *step.value : translator.Say(done && step.read ? _("none") : end);
}

// Returns all operations, ordered by invocation.
std::map<sim::RequestId, Operation> AllOperations(const View& view) {
    std::map<sim::RequestId, Operation> all;
    std::vector<sim::EventId> clashing;
    for (const sim::Event& event : view.app_state.story.major_events()) {
        if (const auto* step = std::get_if<sim::RequestEvent>(&event.body)) {
            TakeStep(event, *step, view.translator, all[step->request]);
        }
        const auto* violation = std::get_if<sim::ViolationEvent>(&event.body);
        if (violation == nullptr) continue;
        if (violation->name != raft::NameOf(raft::Property::kLinearizability)) continue;
        clashing.push_back(event.cause);
        clashing.push_back(violation->conflicting_event);
    }
    for (auto& [id, operation] : all) {
        if (operation.status == RequestStatus::kWaiting) operation.ended_at = view.cluster.now();
        operation.clashes =
            std::find(clashing.begin(), clashing.end(), operation.event) != clashing.end();
    }
    return all;
}

// Assigns concurrent operations to different rows, up to a limit.
void StackOperations(ClientLane& lane) {
    constexpr std::size_t kRowsMax = 4;
    std::vector<Micros> free_from;
    for (Operation& operation : lane.operations) {
        std::size_t row = 0;
        while (row < free_from.size() && free_from[row] > operation.asked_at) row += 1;
        row = std::min(row, kRowsMax - 1);
        if (row >= free_from.size()) free_from.resize(row + 1, 0);
        free_from[row] = std::max(free_from[row], operation.ended_at);
        operation.row = row;
    }
    lane.rows = std::max<std::size_t>(free_from.size(), 1);
}

// Returns a lane for each client that has an operation overlapping the range.
std::vector<ClientLane> LanesWithin(const View& view, double from, double to) {
    constexpr std::size_t kDrawnMax = 300;
    std::map<raft::ClientId, ClientLane> lanes;
    for (auto& [id, operation] : AllOperations(view)) {
        const bool outside = static_cast<double>(operation.ended_at) < from ||
                             static_cast<double>(operation.asked_at) > to;
        if (!outside) lanes[operation.client].operations.push_back(std::move(operation));
    }
    std::vector<ClientLane> all;
    for (auto& [client, lane] : lanes) {
        lane.client = client;
        lane.left_out = lane.operations.size() - std::min(lane.operations.size(), kDrawnMax);
        lane.operations.erase(lane.operations.begin(),
                              lane.operations.begin() + static_cast<std::ptrdiff_t>(lane.left_out));
        StackOperations(lane);
        all.push_back(std::move(lane));
    }
    return all;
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

std::string SessionOf(const View& view, raft::ClientId id) {
    for (const sim::Client& client : view.cluster.clients()) {
        if (client.id != id) continue;
        return view.translator.Say(WordsOf(client.session), {{"n", std::to_string(client.serial)}});
    }
    return {};
}

std::vector<std::string> OperationHint(const View& view, const Operation& operation) {
    const auto say = [&](const MsgId& text, const Placeholders& placeholders) {
        return view.translator.Say(text, placeholders);
    };
    std::vector<std::string> lines{raft::PrintClient(operation.client) + "  " + operation.command};
    if (operation.read) {
        lines.push_back(say(_("Read mode: {mode}"), {{"mode", raft::NameOf(*operation.read)}}));
    }
    const std::string server = operation.server ? view.translator.Server(*operation.server) : "?";
    lines.push_back(say(_("Sent at {time}; server: {server}"),
                        {{"time", TimeText(operation.asked_at)}, {"server", server}}));
    if (!operation.asked_again.empty()) {
        const std::string times = std::to_string(operation.asked_again.size() + 1);
        lines.push_back(say(_("Sent {n} times"), {{"n", times}}));
    }
    if (operation.status == RequestStatus::kWaiting) {
        const Micros length = view.cluster.now() - operation.asked_at;
        lines.push_back(say(_("Waiting for {length}"), {{"length", DurationText(length)}}));
    } else {
        lines.push_back(
            say(_("Finished at {time}: {answer}"),
                {{"time", TimeText(operation.ended_at)}, {"answer", operation.answer}}));
    }
    if (operation.clashes) {
        lines.push_back(
            say(_("Not linearizable: no order of the operations explains this result"), {}));
    }
    if (operation.stale)
        lines.push_back(say(_("Stale: a newer value was committed before this read began."), {}));
    return lines;
}

// ---- The time axis ----

struct ClientsFrame {
    const View& view;
    ClientsState& state;
    double from = 0;  // The visible range in microseconds.
    double to = 0;
    Rect lanes{};  // The plot area, right of the names.

    [[nodiscard]] float X(double at) const {
        const double fraction = (at - from) / std::max(to - from, 1.0);
        return lanes.min.x + static_cast<float>(fraction) * lanes.width();
    }
    [[nodiscard]] float X(Micros at) const { return X(static_cast<double>(at)); }
};

// Returns the smallest step of the 1-2-5 series that is at least `minimum`.
double AxisStep(double minimum) {
    double step = 1;
    while (step * 10 <= minimum) step *= 10;
    for (const double factor : {1.0, 2.0, 5.0}) {
        if (step * factor >= minimum) return step * factor;
    }
    return step * 10;
}

std::string AxisMoment(double at, double step) {
    const bool seconds = step >= 1'000'000;
    const double value = at / (seconds ? 1e6 : 1e3);
    std::array<char, 32> text{};
    const int decimals = step < 1'000 && !seconds ? 1 : 0;
    std::snprintf(text.data(), text.size(), "%.*f %s", decimals, value, seconds ? "s" : "ms");
    return text.data();
}

void DrawClientsAxis(const ClientsFrame& frame, Canvas& canvas, float y, float bottom) {
    const Theme& theme = frame.view.theme;
    const TextStyle style{theme.ink_soft, theme.type.tiny, FontKind::kRegular, Align::kCenter};
    // Space the ticks so that their labels do not touch.
    const float width = canvas.MeasureText("100.000 ms", style).x * 1.2F;
    const double step =
        AxisStep((frame.to - frame.from) * width / std::max(frame.lanes.width(), 1.0F));
    for (double at = std::ceil(std::max(frame.from, 0.0) / step) * step; at <= frame.to;
         at += step) {
        const float x = frame.X(at);
        canvas.Line({x, y + kClientsAxis * theme.scale / 2}, {x, bottom},
                    {theme.track, theme.thin});
        const std::string text = AxisMoment(at, step);
        const float half = canvas.MeasureText(text, style).x / 2;
        if (x - half < frame.lanes.min.x - theme.space.large) continue;
        if (x + half > frame.lanes.max.x) continue;
        canvas.Text({x, y}, text, style);
    }
    const float now = frame.X(frame.view.cluster.now());
    if (frame.view.paper == nullptr && now >= frame.lanes.min.x && now <= frame.lanes.max.x) {
        canvas.Line({now, y + kClientsAxis * theme.scale / 2}, {now, bottom},
                    {theme.accent, theme.line});
    }
}

// ---- Operations ----

Color OperationInk(const Theme& theme, RequestStatus status) {
    if (status == RequestStatus::kWaiting) return theme.accent;
    return status == RequestStatus::kDone ? theme.good : theme.ink_soft;
}

// Marks the end of an operation with an icon, so that its state does not depend on color: an
// arrowhead while it waits, a cross if it did not succeed, and a warning if it is not linearizable.
void DrawOperationSign(const View& view, Canvas& canvas, const Rect& box, RequestStatus status,
                       bool clashes) {
    const Theme& theme = view.theme;
    const float size = theme.type.tiny;
    const Vec2 corner{box.max.x, box.min.y};
    if (status == RequestStatus::kWaiting) {
        const Vec2 end{box.max.x, box.center().y};
        DrawArrowHead(canvas, end, end + Vec2{size * 0.35F, 0}, size * 0.35F, 1, theme.accent);
    } else if (status != RequestStatus::kDone) {
        canvas.Disc(corner, size * 0.45F, theme.panel);
        DrawIcon(canvas, Icon::kCross, corner, size * 0.7F, theme.ink_soft);
    }
    if (!clashes) return;
    canvas.Disc(corner, size * 0.6F, theme.panel);
    DrawIcon(canvas, Icon::kWarning, corner, size, theme.alarm);
}

// Draws a command as a box and a read as a rounded box.
Rect DrawOperation(const ClientsFrame& frame, Canvas& canvas, const Operation& operation, float y) {
    const Theme& theme = frame.view.theme;
    const float half = kClientsBar * theme.scale / 2;
    const Rect& lanes = frame.lanes;
    const float left = Clamp(frame.X(operation.asked_at), lanes.min.x, lanes.max.x);
    const float right = Clamp(frame.X(operation.ended_at), left + 3 * theme.scale,
                              std::max(lanes.max.x, left + 3 * theme.scale));
    const Rect box{{left, y - half}, {right, y + half}};
    const bool done = operation.status == RequestStatus::kDone;
    const Color ink = operation.clashes ? theme.alarm : OperationInk(theme, operation.status);
    const float corner = operation.read ? half : theme.radius_small / 2;
    canvas.FillRect(box, corner,
                    operation.clashes                             ? theme.alarm_soft
                    : done                                        ? theme.good_soft
                    : operation.status == RequestStatus::kWaiting ? theme.accent_soft
                                                                  : theme.track);
    Stroke rim{ink, theme.line};
    if (operation.id == frame.state.hovered) rim.width *= 1.6F;
    canvas.StrokeRect(box, corner, rim);
    for (const Micros again : operation.asked_again) {
        const float x = frame.X(again);
        if (x < lanes.min.x || x > lanes.max.x) continue;
        canvas.Line({x, box.min.y - 2 * theme.scale}, {x, box.max.y + 2 * theme.scale},
                    {ink, theme.line * 1.4F});
    }
    DrawOperationSign(frame.view, canvas, box, operation.status, operation.clashes);
    return box;
}

// Labels the interval inside, or after it up to `end`. If space is short, drops the read mode first
// and then the result.
void DrawOperationLabel(const ClientsFrame& frame, Canvas& canvas, const Operation& operation,
                        const Rect& box, float end) {
    const Theme& theme = frame.view.theme;
    const TextStyle style{theme.ink, theme.type.tiny, FontKind::kSemiBold};
    const float pad = theme.space.tight;
    const std::string mode =
        operation.read ? std::string(" · ") + raft::NameOf(*operation.read) : "";
    const std::string stale =
        operation.stale ? std::string(" ") + frame.view.Say(_("(stale)")) : "";
    const std::string answer = operation.answer.empty() ? "" : " → " + operation.answer + stale;
    for (const std::string& shown :
         {operation.command + mode + answer, operation.command + answer, operation.command}) {
        const float width = canvas.MeasureText(shown, style).x;
        const bool inside = width <= box.width() - 2 * pad;
        if (!inside && box.max.x + 2 * pad + width > end) continue;
        const float x = inside ? box.min.x + pad : box.max.x + pad;
        canvas.Text({x, box.center().y}, shown, style);
        return;
    }
    if (frame.view.panel != nullptr) frame.view.panel->unlabelled += 1;
}

// Returns the x at which the row's next operation begins, or the lane ends.
float RoomUntil(const ClientsFrame& frame, const ClientLane& lane, std::size_t number) {
    const std::size_t row = lane.operations[number].row;
    for (std::size_t i = number + 1; i < lane.operations.size(); ++i) {
        if (lane.operations[i].row == row) {
            return std::min(frame.X(lane.operations[i].asked_at), frame.lanes.max.x);
        }
    }
    return frame.lanes.max.x;
}

void DrawClientName(const ClientsFrame& frame, Canvas& canvas, const ClientLane& lane, Vec2 at) {
    const Theme& theme = frame.view.theme;
    at.y += theme.type.body * 0.7F;
    canvas.Text(at, raft::PrintClient(lane.client),
                {theme.ink, theme.type.body, FontKind::kSemiBold});
    const std::string detail = lane.left_out > 0
                                   ? std::to_string(lane.left_out) + " " + frame.view.Say(_("more"))
                                   : SessionOf(frame.view, lane.client);
    DrawEllipsized(canvas, at + Vec2{0, theme.type.tiny * 1.25F}, detail,
                   {theme.ink_soft, theme.type.tiny}, frame.lanes.min.x - at.x - theme.space.small);
}

// The wheel zooms around the pointer, a drag pans, and a click opens "why?" or "why not?".
void HandleClientsPointer(const ClientsFrame& frame, const Operation* under) {
    ClientsState& state = frame.state;
    const ImGuiIO& io = ImGui::GetIO();
    const double span = frame.to - frame.from;
    const float width = std::max(frame.lanes.width(), 1.0F);
    if (ImGui::IsItemHovered() && !io.KeyCtrl && std::abs(io.MouseWheel) > 0 && under == nullptr) {
        const double zoomed = Clamp(span * std::pow(0.8, io.MouseWheel), kSpanMin, kSpanMax);
        const double fraction = Clamp((io.MousePos.x - frame.lanes.min.x) / width, 0.0F, 1.0F);
        if (state.to) state.to = frame.from + span * fraction + zoomed * (1 - fraction);
        state.span = zoomed;
    }
    if (ImGui::IsItemActive() && ImGui::IsMouseDragging(ImGuiMouseButton_Left, 4)) {
        const double to = frame.to - io.MouseDelta.x / width * span;
        const bool back = to < static_cast<double>(frame.view.cluster.now());
        state.span = span;
        state.to = back ? std::optional(std::max(to, span)) : std::nullopt;
    }
    state.hovered = ImGui::IsItemHovered() && under != nullptr ? under->id : 0;
    if (ImGui::IsItemHovered() && ImGui::IsMouseReleased(ImGuiMouseButton_Left) &&
        under != nullptr && !ImGui::IsMouseDragging(ImGuiMouseButton_Left, 4)) {
        if (under->status == RequestStatus::kWaiting) {
            OpenWhyNot(frame.view, {.kind = sim::Goal::Kind::kAnswered, .client = under->client});
        } else {
            frame.view.PostIntent(AskWhy{under->event});
        }
    }
}

void DrawClientLanes(const ClientsFrame& frame, const std::vector<ClientLane>& lanes,
                     const Rect& body) {
    const Theme& theme = frame.view.theme;
    const float row = kClientsRow * theme.scale;
    // Transparent, so that the axis shows through.
    BeginPanel("###client-lanes", body, Color{0, 0, 0, 0}, true);
    const Vec2 start = FromImgui(ImGui::GetCursorScreenPos());
    float height = theme.space.small;
    for (const ClientLane& lane : lanes) {
        height += static_cast<float>(lane.rows) * row + theme.space.small;
    }
    ImGui::InvisibleButton("###client-time", {body.width(), std::max(height, body.height())});
    ImguiCanvas canvas = WindowCanvas(frame.view);
    const Vec2 pointer = FromImgui(ImGui::GetMousePos());
    const Operation* under = nullptr;
    std::vector<std::string> hint;
    std::vector<Vec2> clashes;
    float y = start.y + theme.space.small;
    for (const ClientLane& lane : lanes) {
        DrawClientName(frame, canvas, lane, {body.min.x + theme.space.large, y});
        for (std::size_t i = 0; i < lane.operations.size(); ++i) {
            const Operation& operation = lane.operations[i];
            const float middle = y + (static_cast<float>(operation.row) + 0.5F) * row;
            const Rect box = DrawOperation(frame, canvas, operation, middle);
            DrawOperationLabel(frame, canvas, operation, box, RoomUntil(frame, lane, i));
            if (operation.clashes) clashes.push_back(box.center());
            if (box.Inset(-2).Contains(pointer)) under = &operation;
            if (operation.id == frame.state.hovered) hint = OperationHint(frame.view, operation);
        }
        y += static_cast<float>(lane.rows) * row + theme.space.small;
    }
    for (std::size_t i = 1; i < clashes.size(); ++i) {
        canvas.Line(clashes[i - 1], clashes[i], {theme.alarm, theme.line * 1.4F});
    }
    const bool hovered = ImGui::IsItemHovered();
    HandleClientsPointer(frame, under);
    EndPanel();
    if (hovered && !ImGui::IsMouseDown(ImGuiMouseButton_Left)) DrawTooltip(frame.view, hint);
}

// Draws as much of the legend as fits.
void DrawClientsFoot(const View& view, Canvas& canvas, Vec2 at, float right) {
    const Theme& theme = view.theme;
    const TextStyle style{theme.ink_soft, theme.type.tiny};
    const auto sample = [&](const MsgId& text, bool read, RequestStatus status, bool again) {
        const char* label = view.Say(text);
        const float width = 26 * theme.scale;
        const float need = width + theme.space.tight + canvas.MeasureText(label, style).x;
        if (at.x + need > right) return;
        const float half = 6 * theme.scale;
        const Rect box{at - Vec2{0, half}, at + Vec2{width, half}};
        const Color ink = OperationInk(theme, status);
        canvas.StrokeRect(box, read ? half : theme.radius_small / 2, {ink, theme.line});
        if (again) {
            canvas.Line({box.center().x, box.min.y - 2 * theme.scale},
                        {box.center().x, box.max.y + 2 * theme.scale}, {ink, theme.line * 1.4F});
        }
        DrawOperationSign(view, canvas, box, status, false);
        canvas.Text({at.x + width + theme.space.tight, at.y}, label, style);
        at.x += need + theme.space.large;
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
    const View& view = frame.view;
    const Theme& theme = view.theme;
    const float pitch = kLease * theme.scale;
    canvas.Text(at + Vec2{0, pitch / 2}, view.Say(_("Leases")),
                {theme.ink_soft, theme.type.small, FontKind::kSemiBold});
    for (const sim::Server* server : holders) {
        at.y += pitch;
        const float y = at.y + pitch / 2;
        DrawEllipsized(canvas, {at.x, y}, view.translator.Server(server->id()),
                       {theme.ink, theme.type.small, FontKind::kSemiBold},
                       frame.lanes.min.x - at.x - theme.space.tight);
        const raft::Node& node = server->node();
        const Micros left = *LeaseLeft(view.cluster, *server);
        const bool granted = node.options().lease > 0 && node.leading() == nullptr;
        const Micros whole = granted ? node.options().lease : node.options().election_timeout_min;
        const float fraction =
            whole > 0 ? static_cast<float>(left) / static_cast<float>(whole) : 0.0F;
        const float width = std::max(right - 110 * theme.scale - frame.lanes.min.x, 1.0F);
        const Rect track{{frame.lanes.min.x, y - 4 * theme.scale},
                         {frame.lanes.min.x + width, y + 4 * theme.scale}};
        canvas.FillRect(track, 4 * theme.scale, theme.track);
        Rect full = track;
        full.max.x = track.min.x + track.width() * Clamp(fraction, 0.0F, 1.0F);
        canvas.FillRect(full, 4 * theme.scale, theme.accent);
        canvas.Text(
            {track.max.x + theme.space.small, y},
            view.translator.Say(_("{length} left", "a lease"), {{"length", DurationText(left)}}),
            {theme.ink_soft, theme.type.small});
    }
}

// Returns the visible range: the user's choice, or else the recent past with a small margin ahead.
ClientsFrame FrameOf(const View& view) {
    constexpr double kAhead = 0.06;
    ClientsState& state = view.ViewState<ClientsState>();
    if (const FigurePanel* const panel = view.panel) {
        const auto& requests = view.cluster.requests();
        const bool whole = !panel->ranged && !requests.empty();
        const auto from = static_cast<double>(whole ? requests.front().asked_at : panel->from);
        // Leave space for the last operation's label.
        return {view, state, from,
                from + std::max(static_cast<double>(panel->to) - from, 1e3) * 1.25};
    }
    const double next = static_cast<double>(view.cluster.now()) + state.span * kAhead;
    const double to = state.to.value_or(std::max(next, state.span));
    return {view, state, to - state.span, to};
}

}  // namespace

void DrawClients(const View& view, const Rect& area) {
    if (DrawNotRecorded(view, area)) return;
    const Theme& theme = view.theme;
    BeginPanel("###clients", area, theme.panel);
    ImguiCanvas canvas = WindowCanvas(view);
    const float s = theme.scale;
    const float foot = area.height() > 200 * s ? kClientsFoot * s : 0;
    const auto holders = LeaseHolders(view.cluster);
    const float leases =
        holders.empty() ? 0 : (static_cast<float>(holders.size()) + 1) * kLease * s;
    const float bottom =
        area.max.y - foot - std::min(leases, area.height() * 0.45F) - theme.space.tight;
    const float top = area.min.y + kClientsAxis * s;
    ClientsFrame frame = FrameOf(view);
    frame.lanes = {{area.min.x + std::min(kLabels * s, area.width() * 0.28F), top},
                   {area.max.x - theme.space.large, bottom}};
    const std::vector<ClientLane> lanes = LanesWithin(view, frame.from, frame.to);
    if (lanes.empty()) {
        DrawWrappedText(
            view, area.min + Vec2{theme.space.large, theme.space.large},
            view.Say(view.cluster.requests().empty() && view.controls
                         ? _("No client has sent a request yet. Use Propose to send a command.")
                         : _("There are no client requests in this time range.")),
            FontKind::kRegular, theme.type.small, theme.ink_soft,
            area.width() - 2 * theme.space.large);
    } else {
        DrawClientsAxis(frame, canvas, area.min.y + kClientsAxis * s / 2, bottom);
        if (foot > 0 && (view.panel == nullptr || view.panel->legend)) {
            DrawClientsFoot(view, canvas, {area.min.x + theme.space.large, area.max.y - foot / 2},
                            area.max.x - theme.space.small);
        }
        DrawClientLanes(frame, lanes, {{area.min.x, top}, {area.max.x, bottom}});
    }
    if (leases > 0) {
        canvas.PushClip({{area.min.x, bottom}, {area.max.x, area.max.y - foot}});
        DrawLeases(frame, canvas, holders,
                   {area.min.x + theme.space.large, bottom + theme.space.tight},
                   area.max.x - theme.space.large);
        canvas.PopClip();
    }
    EndPanel();
}

}  // namespace render::views
