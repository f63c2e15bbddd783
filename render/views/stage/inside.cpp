// The inside view: how one server processes an input, stage by stage.
#include <algorithm>
#include <array>
#include <span>
#include <string>

#include "raft/sim/script/bug_table.h"
#include "raft/sim/script/fault_commands.h"
#include "raft/sim/script/protocol_commands.h"
#include "raft/sim/script/script.h"
#include "raft/sim/script/time_commands.h"
#include "render/views/cluster_display.h"
#include "render/views/shapes.h"
#include "render/views/views.h"

namespace render::views {

namespace {

using raft::Bug;
using raft::Index;
using raft::sim::Cluster;
using raft::sim::Input;
using raft::sim::Request;
using raft::sim::Server;
using raft::sim::Stage;

constexpr std::size_t kInsideStages = 6;
constexpr std::size_t kInsideLinesMax = 12;  // Maximum lines per card.
constexpr std::size_t kInsideChipsMax = 24;

// The texts for one `Stage`.
struct InsideStage {
    MsgId does;
    MsgId why;  // Answers "Why this order?"
    MsgId source;
    MsgId crash;  // The label of the crash button.
};
InsideStage WordsOf(Stage stage) {
    switch (stage) {
        case Stage::kTake:
            return {_("The server takes the next input from its queue."),
                    _("A server finishes one input before it takes the next. A crash here loses "
                      "the queued inputs; to their senders, it looks like message loss."),
                    _("dissertation §2.1, §3.3"), _("Crash {server} before take")};
        case Stage::kStep:
            return {
                _("The Raft node handles the input, changing only its memory."),
                _("The node checks the term, then runs the handler. Its changes are only in "
                  "memory, so no other server may rely on them yet, and nothing has been sent."),
                _("paper Fig. 2 · dissertation Fig. 3.1"), _("Crash {server} before step")};
        case Stage::kPersist:
            return {_("HardState, Entries and Snapshot are written to disk."),
                    _("A reply promises that a vote or an entry will survive a crash. If it were "
                      "sent before the write, a crash could let a server vote twice in one term, "
                      "or leave a committed entry on only a minority."),
                    _("paper Fig. 2 · dissertation §3.8"), _("Crash {server} before persist")};
        case Stage::kSend:
            return {_("Messages are sent, except those that must wait for the disk."),
                    _("A leader's AppendEntries does not depend on its own disk, so it can be sent "
                      "during the write. Votes and acknowledgements are held until the write is "
                      "durable."),
                    _("dissertation §10.2.1"), _("Crash {server} before send")};
        case Stage::kApply:
            return {_("Committed entries are applied to the state machine."),
                    _("Only committed entries are applied, because an uncommitted entry may still "
                      "be overwritten by another leader. The client gets its reply after its "
                      "command has been applied."),
                    _("paper §5.3, Fig. 3 · dissertation §3.5"), _("Crash {server} before apply")};
        case Stage::kAdvance:
            return {_("The input is finished, and the server can take the next one."),
                    _("Advance ends the processing of this Ready. A disk write may still be in "
                      "progress; its completion arrives as a separate input."),
                    _("dissertation §10.2.1 · etcd: Advance"), _("Crash {server} before advance")};
    }
    RAFT_CHECK(false);
}

// The texts and colors for one kind of queued input.
struct InsideInput {
    MsgId chip;
    MsgId name;
    MsgId means;
    Color Theme::*ink = &Theme::ink_soft;
    Color Theme::*fill = &Theme::track;
};
constexpr InsideInput kInsideTick{_("Tick"), _("Tick"), _("from the server's clock"), &Theme::tick,
                                  &Theme::tick_soft};
constexpr InsideInput kInsideMessage{_("Msg"), _("Message"), _("from another server"),
                                     &Theme::message_in, &Theme::message_in_soft};
constexpr InsideInput kInsideRequest{_("Req"), _("Request"), _("from a client"), &Theme::request,
                                     &Theme::request_soft};
constexpr InsideInput kInsideWritten{_("Disk"), _("Local input"),
                                     _("a finished disk write, or another local action")};
constexpr InsideInput kInsideByHand{_("Local"), _("Local input"),
                                    _("a finished disk write, or another local action")};

const InsideInput& KindOf(const Input& input) {
    using enum Input::Kind;
    if (input.kind == kMessage) return kInsideMessage;
    if (input.kind == kTimer || input.kind == kTick) return kInsideTick;
    if (input.kind == kRequest) return kInsideRequest;
    return input.kind == kWritten ? kInsideWritten : kInsideByHand;
}

// Returns the unpaused server that is in the middle of an input, or null. It runs next.
const Server* AtWork(const Cluster& cluster) {
    for (const Server& server : cluster.servers()) {
        if (server.current() != nullptr && !server.paused()) return &server;
    }
    return nullptr;
}

// In order of preference: the selected server, the one processing an input, the one that acted last
// (while playback is paused), the leader, S1.
const Server& ServerToShow(const View& view) {
    const Cluster& cluster = view.cluster;
    if (const Server* selected = ServerAt(cluster, view.ui.selected)) return *selected;
    if (const Server* at_work = AtWork(cluster)) return *at_work;
    if (!view.app_state.playing) {
        const raft::sim::Event* last = view.app_state.find(cluster.last_event());
        if (last != nullptr && last->server.has_value() && cluster.Has(*last->server)) {
            return cluster.server(*last->server);
        }
    }
    const auto leader = cluster.leader();
    return leader ? cluster.server(*leader) : cluster.servers().front();
}

// Returns the `Ready` of the current input; empty before its step stage has run.
const raft::Ready& ReadyOf(const Server& server) {
    static const raft::Ready nothing{};
    const bool stepped = server.current() != nullptr && server.stage() > Stage::kStep;
    return stepped ? server.ready() : nothing;
}

// Returns null if the cluster no longer stores the request.
const Request* RequestAt(const Cluster& cluster, raft::sim::RequestId id) {
    const auto& requests = cluster.requests();
    const auto found = std::partition_point(requests.begin(), requests.end(),
                                            [&](const Request& one) { return one.id < id; });
    return found != requests.end() && found->id == id ? &*found : nullptr;
}

// ---- Layout: a block diagram if there is space, else a column ----

// A rectangle is empty if there is no space for it. Less important parts are dropped first.
struct InsidePlaces {
    bool drawn = false;  // The block diagram, with arrows, queue title and color legend.
    Rect title{};
    Rect queue{};
    Rect kinds{};
    Rect node{};
    Rect ready{};
    Rect disk{};
    Rect network{};
    Rect apply{};
    Rect machine{};
    Rect client{};
    Rect why{};
    Rect buttons{};
    int button_rows = 2;
    Rect stages{};
};

constexpr float kInsideGap = 8;
constexpr float kInsideBox = 74;  // The minimum height of a two-line card.

InsidePlaces InsideAsDrawing(const Rect& area, float s) {
    InsidePlaces out;
    out.drawn = true;
    const Rect in = area.Inset(18 * s);
    const float gap = 14 * s;
    out.title = {in.min, {in.max.x, in.min.y + 26 * s}};
    const float top = out.title.max.y + 10 * s;
    const float bottom = in.max.y;
    const float split = in.min.x + in.width() * 0.575F;

    out.stages = {{in.min.x, bottom - 30 * s}, {split, bottom}};
    const float buttons = 2 * 32 * s + kInsideGap * s;
    out.buttons = {{in.min.x, out.stages.min.y - gap - buttons}, {split, out.stages.min.y - gap}};
    const float upper = std::min(226 * s, (bottom - top) * 0.46F);
    out.why = {{in.min.x, top + upper + gap}, {split, out.buttons.min.y - gap}};
    // The text needs no more height.
    out.why.max.y = std::min(out.why.max.y, out.why.min.y + 170 * s);

    const float arrow = 34 * s;
    const float queue = (split - in.min.x - arrow) * 0.56F;
    out.queue = {{in.min.x, top + 24 * s}, {in.min.x + queue, top + 66 * s}};
    out.kinds = {{in.min.x, out.queue.max.y + gap}, {in.min.x + queue, top + upper}};
    out.node = {{in.min.x + queue + arrow, top}, {split, top + upper}};
    out.ready = {{split + arrow, top}, {in.max.x, top + upper}};

    const float width = (out.ready.width() - 2 * gap) / 3;
    const float y = out.ready.max.y + 28 * s;
    const float height = (bottom - y - 22 * s) / 2;
    const auto box = [&](int column, int row) -> Rect {
        const Vec2 corner{out.ready.min.x + static_cast<float>(column) * (width + gap),
                          y + static_cast<float>(row) * (height + 22 * s)};
        return {corner, corner + Vec2{width, height}};
    };
    out.disk = box(0, 0);
    out.network = box(1, 0);
    out.apply = box(2, 0);
    out.client = box(1, 1);
    out.machine = box(2, 1);
    return out;
}

// Lays out as many cards as fit, in rows. Returns the bottom y.
float PlaceInRows(std::span<Rect* const> boxes, const Rect& bounds, float s) {
    const float gap = kInsideGap * s;
    const auto fit = Clamp(static_cast<int>((bounds.width() + gap) / (99 * s + gap)), 1, 5);
    const auto count = static_cast<int>(boxes.size());
    const int columns = std::min(fit, count);
    const int rows = std::min((count + columns - 1) / columns,
                              static_cast<int>((bounds.height() + gap) / (kInsideBox * s + gap)));
    if (rows < 1) return bounds.min.y;
    // Five lines per card are enough.
    const float height =
        std::min((bounds.height() + gap) / static_cast<float>(rows) - gap, 112 * s);
    for (int number = 0; number < std::min(count, rows * columns); ++number) {
        const int row = number / columns;
        // The cards of an incomplete last row share its full width.
        const int here = std::min(columns, count - row * columns);
        const float width =
            (bounds.width() - gap * static_cast<float>(here - 1)) / static_cast<float>(here);
        const auto column = static_cast<float>(number % columns);
        const Vec2 corner =
            bounds.min + Vec2{column * (width + gap), static_cast<float>(row) * (height + gap)};
        *boxes[static_cast<std::size_t>(number)] = {corner, corner + Vec2{width, height}};
    }
    return bounds.min.y + static_cast<float>(rows) * (height + gap) - gap;
}

InsidePlaces InsideAsColumn(const Rect& area, float s) {
    InsidePlaces out;
    const Rect in = area.Inset(10 * s);
    const bool low = area.height() < 300 * s;
    const float gap = (low ? 6 : kInsideGap) * s;
    float y = in.min.y;
    const auto row = [&](float height) -> Rect {
        const Rect rect{{in.min.x, y}, {in.max.x, y + height * s}};
        y = rect.max.y + gap;
        return rect;
    };
    // In a low panel the queue is beside the title.
    out.title = row(low ? 24 : 18);
    if (low) {
        const float edge = in.min.x + in.width() * 0.66F;
        out.queue = {{edge + gap, out.title.min.y}, out.title.max};
        out.title.max.x = edge;
    }
    out.stages = row(22);
    if (!low) out.queue = row(24);
    out.button_rows = low ? 1 : 2;
    out.buttons = {{in.min.x, in.max.y - (low ? 27 : 2 * 27 + 6) * s}, in.max};
    float left = out.buttons.min.y - gap - y;

    const bool pair = in.width() >= 410 * s;
    const float ready = std::min(left, 136 * s);
    out.ready = {{in.min.x, y}, {in.max.x, y + ready}};
    left -= ready + gap;
    const bool more = left >= kInsideBox * s;
    if (pair) {
        const float edge = in.min.x + in.width() * 0.6F;
        out.ready.max.x = edge;
        (more ? out.node : out.disk) = {{edge + gap, y}, {in.max.x, y + ready}};
    }
    y += ready + gap;
    if (!more) return out;
    constexpr float kWhy = 80;
    const bool why = left >= (kInsideBox + kInsideGap + kWhy) * s && in.width() >= 300 * s;
    Rect bounds{{in.min.x, y}, {in.max.x, out.buttons.min.y - gap}};
    if (why) bounds.max.y -= kWhy * s + gap;
    std::vector<Rect*> boxes{&out.disk, &out.network, &out.apply, &out.machine, &out.client};
    if (!pair) boxes.insert(boxes.begin() + 1, &out.node);
    const float end = PlaceInRows(boxes, bounds, s);
    if (why) out.why = {{in.min.x, end + gap}, {in.max.x, out.buttons.min.y - gap}};
    out.why.max.y = std::min(out.why.max.y, out.why.min.y + 130 * s);
    return out;
}

// ---- Cards: a title, a note and lines, as many as fit ----

struct InsideLine {
    std::string label{};  // "1 HardState"; may be empty.
    std::string text{};
    bool highlighted = false;
    bool quiet = false;   // A placeholder such as "none"; dropped first if space is short.
    std::string brief{};  // Replaces `text` if that does not fit; may be empty.
};

struct InsideCard {
    MsgId title{};
    MsgId meaning{};
    MsgId source{};
    bool highlighted = false;  // The current stage involves this card.
    std::string note{};
    std::vector<InsideLine> lines{};
    std::string foot{};
    bool foot_lit = false;
};

// Selects at most `available` lines, preferring highlighted ones and dropping placeholders first.
std::vector<const InsideLine*> ChosenOf(const InsideCard& card, std::size_t available) {
    const auto rank = [](const InsideLine& line) {
        return line.highlighted ? 0 : line.quiet ? 2 : 1;
    };
    std::vector<const InsideLine*> chosen;
    for (int wanted = 0; wanted < 3; ++wanted) {
        for (const InsideLine& line : card.lines) {
            if (rank(line) == wanted && chosen.size() < available) chosen.push_back(&line);
        }
    }
    // The pointers are into one vector, so sorting restores the original order.
    std::sort(chosen.begin(), chosen.end());
    return chosen;
}

class InsideServer {
  public:
    InsideServer(const View& view, const Rect& area)
        : view_(view),
          theme_(view.theme),
          canvas_(WindowCanvas(view)),
          server_(ServerToShow(view)),
          node_(server_.node()),
          ready_(ReadyOf(server_)) {
        const float s = theme_.scale;
        const bool roomy = area.width() >= 740 * s && area.height() >= 470 * s;
        places_ = roomy ? InsideAsDrawing(area, s) : InsideAsColumn(area, s);
        if (server_.current() != nullptr) works_at_ = server_.stage();
        if (server_.up() && !server_.paused()) next_ = server_.stage();
    }

    void Draw() {
        DrawTitle();
        DrawStages();
        DrawQueue();
        const InsideCard node = NodeCard();
        const InsideCard ready = ReadyCard();
        const InsideCard disk = DiskCard();
        const InsideCard network = NetworkCard();
        const InsideCard apply = ApplyCard();
        if (places_.drawn) {
            DrawKinds();
            DrawArrows(next_ == Stage::kTake || node.highlighted, disk.highlighted,
                       network.highlighted, apply.highlighted);
        }
        DrawCard("###box-node", node, places_.node);
        DrawCard("###box-ready", ready, places_.ready);
        DrawCard("###box-disk", disk, places_.disk);
        DrawCard("###box-network", network, places_.network);
        DrawCard("###box-apply", apply, places_.apply);
        DrawCard("###box-machine", MachineCard(), places_.machine);
        DrawCard("###box-client", ClientCard(), places_.client);
        if (places_.why.height() > 0) DrawWhy();
        DrawButtons();
    }

  private:
    [[nodiscard]] std::string Say(const MsgId& text, const Placeholders& placeholders = {}) const {
        return view_.translator.Say(text, placeholders);
    }
    [[nodiscard]] std::string NameOf(std::optional<raft::NodeId> id) const {
        return id ? view_.translator.Server(*id) : Say(_("none"));
    }
    static std::string Text(std::uint64_t number) { return std::to_string(number); }
    // Returns whether the server is processing an input and `stage` is next.
    [[nodiscard]] bool Before(Stage stage) const { return works_at_ == stage; }
    // Returns the current step's first event of this type, or null.
    template <class Event>
    [[nodiscard]] const Event* Done() const {
        for (const raft::NodeEvent& event : ready_.events) {
            if (const auto* done = std::get_if<Event>(&event)) return done;
        }
        return nullptr;
    }
    [[nodiscard]] std::string Role() const {
        DisplayRole role = DisplayRole::kFollower;
        if (node_.role() == raft::Role::kLeader) role = DisplayRole::kLeader;
        if (node_.role() == raft::Role::kCandidate) role = DisplayRole::kCandidate;
        if (node_.role() == raft::Role::kPreCandidate) role = DisplayRole::kPreCandidate;
        if (role == DisplayRole::kFollower && node_.configuration().IsLearner(node_.id())) {
            role = DisplayRole::kLearner;
        }
        return RoleTitle(role, view_.translator);
    }

    [[nodiscard]] std::string Status() const {
        std::string status;
        if (next_) {
            status = Say(_("stage {n} of 6: {stage}"),
                         {{"n", Text(static_cast<std::size_t>(*next_) + 1)},
                          {"stage", raft::sim::NameOf(*next_)}});
        } else {
            status = Say(!server_.up()      ? _("crashed: only the disk remains")
                         : server_.paused() ? _("paused: not processing inputs")
                                            : _("idle: the queue is empty"));
        }
        if (const auto stage = server_.crash_at()) {
            status += Say(_("; will crash at {stage}"), {{"stage", raft::sim::NameOf(*stage)}});
        }
        return status;
    }

    void DrawTitle() {
        const Rect& rect = places_.title;
        const std::string title = Say(_("Inside {server}"), {{"server", NameOf(server_.id())}});
        const TextStyle style{theme_.ink, places_.drawn ? theme_.type.title : theme_.type.body,
                              FontKind::kSemiBold};
        const float y = rect.center().y;
        canvas_.Text({rect.min.x, y}, title, style);
        const float x = rect.min.x + canvas_.MeasureText(title, style).x + theme_.space.medium;
        DrawEllipsized(canvas_, {x, y}, Status(), {theme_.ink_soft, theme_.type.small},
                       rect.max.x - x);
    }

    void DrawStages() {
        const Rect& rect = places_.stages;
        const float gap = theme_.space.tight;
        const float width = (rect.width() - 5 * gap) / 6;
        float x = rect.min.x;
        for (std::size_t i = 0; i < kInsideStages; ++i) {
            const auto stage = static_cast<Stage>(i);
            const Rect pill{{x, rect.min.y}, {x + width, rect.max.y}};
            x += width + gap;
            Color fill = theme_.track;
            TextStyle style{theme_.ink_soft, theme_.type.small, FontKind::kSemiBold,
                            Align::kCenter};
            if (next_ == stage) {
                fill = theme_.accent;
                style.color = theme_.ink_on_accent;
            } else if (works_at_ && next_ && stage < *next_) {
                fill = theme_.accent_soft;
                style.color = theme_.accent;
            }
            canvas_.FillRect(pill, pill.height() / 2, fill);
            const std::string name = raft::sim::NameOf(stage);
            const float available = pill.width() - theme_.space.tight;
            if (canvas_.MeasureText(name, style).x > available) style.size = theme_.type.tiny;
            canvas_.Text(pill.center(), Ellipsize(canvas_, name, style, available), style);
            TooltipOver(view_, "###stage-" + name, pill,
                        {name, Say(WordsOf(stage).does), Say(WordsOf(stage).source)});
        }
    }

    void DrawWhy() {
        const Rect& rect = places_.why;
        FramedRect(canvas_, rect, theme_.radius_large, theme_.accent_soft,
                   {theme_.accent_border, theme_.thin});
        const Rect in = rect.Inset(theme_.space.small + theme_.space.hair);
        const float line = theme_.type.small;
        DrawEllipsized(canvas_, {in.min.x, in.min.y + line / 2}, Say(_("Why this order?")),
                       {theme_.accent, line, FontKind::kSemiBold}, in.width());
        const auto stage = next_ ? std::optional(WordsOf(*next_)) : std::nullopt;
        const std::string text =
            Say(stage ? stage->why
                      : _("A server processes one input at a time, in six stages: take, step, "
                          "persist, send, apply and advance. It can crash at any stage."));
        const std::string source =
            Say(stage ? stage->source : _("dissertation §10.2.1 · etcd: RawNode"));
        const Rect body{{in.min.x, in.min.y + line + theme_.space.tight}, in.max};
        // The text scrolls in a low box.
        BeginPanel("###why-order", body, theme_.accent_soft, true);
        const Vec2 at = FromImgui(ImGui::GetCursorScreenPos());
        const float width = body.width() - 12 * theme_.scale;
        const float height = WrappedHeight(view_, text, FontKind::kRegular, line, width);
        const float tiny = theme_.type.tiny;
        DrawWrappedText(view_, at, text, FontKind::kRegular, line, theme_.ink, width);
        DrawWrappedText(view_, at + Vec2{0, height + theme_.space.tight}, source,
                        FontKind::kSemiBold, tiny, theme_.ink_soft, width);
        ImGui::Dummy({1, height + WrappedHeight(view_, source, FontKind::kSemiBold, tiny, width) +
                             theme_.space.tight});
        EndPanel();
    }

    [[nodiscard]] std::vector<std::string> HintOf(const Input& input) const {
        const InsideInput& kind = KindOf(input);
        std::string about = Say(kind.means);
        if (input.kind == Input::Kind::kMessage) {
            about = raft::NameOf(raft::TypeOf(input.message)) +
                    (" " + Say(_("from {server}"), {{"server", NameOf(input.message.from)}}));
        } else if (input.kind == Input::Kind::kWritten) {
            about = Say(_("Write {n} is on disk."), {{"n", Text(input.number)}});
        } else if (input.kind == Input::Kind::kRequest) {
            const Request* const request = RequestAt(view_.cluster, input.number);
            if (request != nullptr) {
                about = raft::PrintClient(request->client) + ": " + request->command();
            }
        }
        return {Say(kind.name), about};
    }

    void DrawQueue() {
        const Rect& rect = places_.queue;
        const TextStyle label{theme_.ink_soft, theme_.type.small, FontKind::kSemiBold};
        const std::string title = Say(_("Input queue"));
        const float middle = rect.center().y;
        float x = rect.min.x;
        if (places_.drawn) {
            const bool highlighted = next_ == Stage::kTake;
            DrawEllipsized(canvas_, {x, rect.min.y - 12 * theme_.scale}, title, label,
                           rect.width());
            FramedRect(canvas_, rect, theme_.radius, theme_.card,
                       {highlighted ? theme_.accent : theme_.border,
                        highlighted ? theme_.line : theme_.thin});
            x += theme_.space.small;
        }
        const std::size_t taken = server_.current() != nullptr ? 1 : 0;
        const std::size_t all = taken + server_.queued();
        if (all == 0) {
            const std::string empty = Say(_("empty"));
            DrawEllipsized(canvas_, {x, middle}, places_.drawn ? empty : title + ": " + empty,
                           {theme_.ink_soft, theme_.type.small}, rect.max.x - x);
            return TooltipOver(view_, "###queue", rect,
                               {title,
                                Say(_("Messages, client requests and timer ticks wait here, and "
                                      "are processed in order of arrival.")),
                                Say(_("A single event loop, as with etcd's RawNode"))});
        }
        const float tail = canvas_.MeasureText("+999", label).x + theme_.space.small;
        std::size_t drawn = 0;
        for (; drawn < std::min(all, kInsideChipsMax); ++drawn) {
            const bool highlighted = drawn < taken;
            const Input& input = highlighted ? *server_.current() : server_.queued(drawn - taken);
            const float available = rect.max.x - (drawn + 1 == all ? 0 : tail) - x;
            const float width = DrawChip(input, highlighted, {x, middle}, available, drawn);
            if (width == 0) break;
            x += width + theme_.space.tight;
        }
        if (drawn == all) return;
        canvas_.Text({x + theme_.space.tight, middle}, "+" + Text(all - drawn), label);
    }

    // Draws one queued input and returns its width, or 0 if it does not fit.
    float DrawChip(const Input& input, bool highlighted, Vec2 at, float available,
                   std::size_t number) {
        const InsideInput& kind = KindOf(input);
        const Color ink = theme_.*kind.ink;
        const std::string label = Say(kind.chip);
        const TextStyle style{ink, theme_.type.small, FontKind::kSemiBold, Align::kCenter};
        const float half = (places_.drawn ? 15 : 12) * theme_.scale;
        const float width = std::max((places_.drawn ? 50 : 40) * theme_.scale,
                                     canvas_.MeasureText(label, style).x + theme_.space.medium);
        if (width > available) return 0;
        const Rect box{{at.x, at.y - half}, {at.x + width, at.y + half}};
        FramedRect(canvas_, box, theme_.radius, theme_.*kind.fill,
                   {ink, highlighted ? theme_.thick : theme_.thin});
        canvas_.Text(box.center(), label, style);
        TooltipOver(view_, "###chip-" + Text(number), box, HintOf(input));
        return width;
    }

    // Draws the legend for the input colors.
    void DrawKinds() {
        const Rect& rect = places_.kinds;
        const std::array kinds{&kInsideTick, &kInsideMessage, &kInsideRequest};
        const TextStyle name{theme_.ink, theme_.type.small, FontKind::kSemiBold};
        const float pitch = 23 * theme_.scale;
        const float dot = 6 * theme_.scale;
        float width = 0;
        for (const InsideInput* kind : kinds) {
            width = std::max(width, canvas_.MeasureText(Say(kind->name), name).x);
        }
        const float x = rect.min.x + 3 * dot;
        const float text = x + width + theme_.space.medium;
        float y = rect.min.y + pitch / 2;
        for (const InsideInput* kind : kinds) {
            if (y + pitch / 2 > rect.max.y) return;
            canvas_.Disc({rect.min.x + dot, y}, dot, theme_.*(kind->ink));
            canvas_.Text({x, y}, Say(kind->name), name);
            DrawEllipsized(canvas_, {text, y}, Say(kind->means),
                           {theme_.ink_soft, theme_.type.small}, rect.max.x - text);
            y += pitch;
        }
    }

    void DrawArrows(bool node, bool disk, bool network, bool apply) {
        const auto arrow = [&](Vec2 from, Vec2 to, bool highlighted, bool head = true) {
            const Color color = highlighted ? theme_.accent : theme_.link;
            canvas_.Line(from, to, {color, highlighted ? theme_.line * 1.4F : theme_.line});
            if (!head) return;
            const float size = 6 * theme_.scale;
            const bool down = to.y > from.y;
            const Vec2 back = down ? Vec2{0, -size} : Vec2{-size, 0};
            const Vec2 side = down ? Vec2{-size * 0.6F, 0} : Vec2{0, size * 0.6F};
            const Vec2 points[3] = {to, to + back + side, to + back - side};
            canvas_.Polygon(points, color);
        };
        const auto down = [&](const Rect& from, const Rect& to, bool highlighted) {
            arrow({to.center().x, from.max.y}, {to.center().x, to.min.y}, highlighted);
        };
        const InsidePlaces& at = places_;
        const float y = at.queue.center().y;
        arrow({at.queue.max.x, y}, {at.node.min.x, y}, node);
        arrow({at.node.max.x, y}, {at.ready.min.x, y}, false);
        down(at.ready, at.disk, disk);
        down(at.ready, at.network, network);
        down(at.ready, at.apply, apply);
        down(at.apply, at.machine, apply);
        const float foot = at.machine.center().y;
        arrow({at.machine.min.x, foot}, {at.client.max.x, foot}, apply, false);
    }

    [[nodiscard]] std::string TimerLine() const {
        const raft::sim::Micros now = view_.cluster.now();
        if (node_.leading() != nullptr) {
            const auto left = server_.UntilTimer(now);
            return left ? Say(_("next timer in {left}"), {{"left", DurationText(*left)}})
                        : Say(_("no timer is running"));
        }
        if (!server_.up() || !node_.election_timer_runs()) return Say(_("no timer is running"));
        if (Done<raft::TimerRestarted>() != nullptr) return Say(_("election timer reset"));
        return Say(
            _("election timer: {left} left"),
            {{"left", DurationText(node_.election_timeout() - server_.ElectionElapsed(now))}});
    }

    // Lines changed by the current step are highlighted.
    [[nodiscard]] InsideCard NodeCard() const {
        InsideCard card{
            .title = _("Raft node"),
            .meaning = _("The protocol logic: a function of its state and one input. It does no "
                         "I/O, and lists what to persist, send and apply in a Ready."),
            .source = _("paper Fig. 2 · etcd: RawNode"),
            .highlighted = Before(Stage::kStep),
            .note = Say(_("Step(msg) · Tick() · Propose()"))};
        const auto add = [&](std::string text, bool highlighted) {
            card.lines.push_back({.text = std::move(text), .highlighted = highlighted});
        };
        const auto* vote = Done<raft::VoteJudged>();
        const bool voted =
            vote != nullptr && !vote->pre && vote->verdict == raft::VoteVerdict::kGranted;
        add(Say(_("term {term} · votedFor {vote}"),
                {{"term", Text(node_.current_term())}, {"vote", NameOf(node_.voted_for())}}),
            voted || Done<raft::TermChanged>() != nullptr || Done<raft::VotedForSelf>() != nullptr);

        const bool alone = node_.leading() != nullptr || node_.role() == raft::Role::kCandidate;
        add(alone            ? Role()
            : node_.leader() ? Say(_("{role} of {server}"),
                                   {{"role", Role()}, {"server", NameOf(node_.leader())}})
                             : Say(_("{role}, leader unknown"), {{"role", Role()}}),
            Done<raft::RoleChanged>() != nullptr || Done<raft::LeaderChanged>() != nullptr);

        const auto* log = Done<raft::LogChanged>();
        const Index last = node_.log().last_index();
        Index before = last;
        if (log != nullptr) {
            const bool gone = log->reason == raft::LogReason::kConflict ||
                              log->reason == raft::LogReason::kDropped;
            before = gone ? log->last_changed : log->first_changed - 1;
        }
        add(Say(before != last ? _("last index {from} → {n}") : _("last index {n}"),
                {{"from", Text(before)}, {"n", Text(last)}}),
            log != nullptr);

        const auto* commit = Done<raft::CommitAdvanced>();
        add(Say(commit != nullptr ? _("commitIndex {from} → {n}") : _("commitIndex {n}"),
                {{"from", Text(commit != nullptr ? commit->from : 0)},
                 {"n", Text(node_.commit_index())}}),
            commit != nullptr);
        add(TimerLine(), Done<raft::TimerRestarted>() != nullptr);
        return card;
    }

    // Appends `part` to a comma-separated list, or "…" and returns false if the list is too long.
    static bool AddPart(std::string& list, const std::string& part) {
        if (!list.empty()) list += ", ";
        const bool fits = list.size() <= 60;
        list += fits ? part : "…";
        return fits;
    }
    static std::string EntryText(Index index, const raft::Entry& entry) {
        return Text(index) + ": " + raft::sim::PrintEntryContent(entry);
    }
    // Shows only type and receiver, since the body is gone once the message is sent.
    [[nodiscard]] std::string MessageText(const raft::Message& message) const {
        return raft::NameOf(raft::TypeOf(message)) + (" → " + NameOf(message.to));
    }

    [[nodiscard]] std::string EntriesToSave() const {
        if (!ready_.first_changed) return {};
        if (ready_.entries.empty()) {
            return Say(_("delete from index {n}"), {{"n", Text(*ready_.first_changed)}});
        }
        std::string text;
        Index index = *ready_.first_changed;
        for (const raft::Entry& entry : ready_.entries) {
            if (!AddPart(text, EntryText(index, entry) + " (t" + Text(entry.term) + ")")) break;
            index += 1;
        }
        return text;
    }

    [[nodiscard]] std::string MessagesToSend() const {
        std::string text;
        for (const auto* messages : {&ready_.messages, &ready_.messages_after_persist}) {
            for (const raft::Message& message : *messages) {
                if (!AddPart(text, MessageText(message))) break;
            }
        }
        return text;
    }

    [[nodiscard]] InsideCard ReadyCard() const {
        InsideCard card{
            .title = _("Ready"),
            .meaning = _("The output of one step: what to persist, then send, then apply."),
            .source = _("dissertation §3.8, §10.2.1 · etcd: Ready"),
            .note = Say(_("the node's output, in order")),
            .foot = Say(_("then Advance()")),
            .foot_lit = Before(Stage::kAdvance)};
        const auto add = [&](const char* label, Stage stage, const std::string& text,
                             const MsgId& none = {}) {
            card.lines.push_back(
                {.label = label,
                 .text = text.empty() ? Say(none.empty() ? _("none") : none) : text,
                 .highlighted = !text.empty() && Before(stage),
                 .quiet = text.empty()});
        };
        const auto& hard = ready_.hard_state;
        add("1 HardState", Stage::kPersist,
            !hard ? ""
                  : Say(_("term {term}, votedFor {vote}"),
                        {{"term", Text(hard->term)}, {"vote", NameOf(hard->vote)}}));
        add("1 Entries", Stage::kPersist, EntriesToSave());
        const auto& snapshot = ready_.snapshot;
        add("1 Snapshot", Stage::kPersist,
            !snapshot ? ""
                      : Say(_("up to index {n}"), {{"n", Text(snapshot->last_included.index)}}));
        add("2 Messages", Stage::kSend, MessagesToSend());
        add("3 CommittedEntries", Stage::kApply,
            ready_.apply_last == 0
                ? ""
                : Say(_("indexes {first} to {last}"),
                      {{"first", Text(ready_.apply_first)}, {"last", Text(ready_.apply_last)}}),
            _("none yet"));
        card.lines.push_back({.label = "SoftState",
                              .text = Say(_("leader {leader}, role {role}"),
                                          {{"leader", NameOf(node_.leader())}, {"role", Role()}})});
        return card;
    }

    [[nodiscard]] InsideCard DiskCard() const {
        const raft::sim::Disk& disk = server_.disk();
        const raft::DiskState& held = disk.durable();
        InsideCard card{
            .title = _("Disk"),
            .meaning = _("The state that survives a crash: currentTerm, votedFor, the "
                         "log and the snapshot. One fsync runs at a time."),
            .source = _("paper Fig. 2 · dissertation §3.8"),
            .highlighted = disk.under_way() || (Before(Stage::kPersist) && ready_.must_save())};
        if (disk.under_way()) {
            const auto left = std::max<raft::Micros>(0, disk.done_at() - view_.cluster.now());
            card.note = Say(_("writing: {left} left"), {{"left", DurationText(left)}});
        } else if (disk.outstanding()) {
            card.note = Say(_("pending writes: {n}"), {{"n", Text(disk.waiting().size())}});
        } else {
            const auto [low, high] = server_.fsync().value_or(view_.cluster.options().fsync);
            card.note = Say(_("fsync {length}"),
                            {{"length", (low < high ? "≤ " : "") + DurationText(high)}});
        }
        const auto add = [&](const MsgId& text, const Placeholders& placeholders) {
            card.lines.push_back({.text = Say(text, placeholders)});
        };
        add(_("term {n}"), {{"n", Text(held.hard.term)}});
        add(_("votedFor {vote}"), {{"vote", NameOf(held.hard.vote)}});
        add(held.log.empty() ? _("log empty") : _("log {first}..{last}"),
            {{"first", Text(held.log.first_index())}, {"last", Text(held.log.last_index())}});
        const Index base = held.log.base().index;
        if (base > 0) add(_("snapshot up to {n}"), {{"n", Text(base)}});
        return card;
    }

    [[nodiscard]] InsideCard NetworkCard() const {
        const auto& held = server_.deferred_messages();
        InsideCard card{
            .title = _("Network"),
            .meaning = _("Messages are sent immediately unless they depend on the disk. Votes and "
                         "acknowledgements are held until the write is durable."),
            .source = _("dissertation §3.8, §10.2.1"),
            .highlighted = Before(Stage::kSend) &&
                           !(ready_.messages.empty() && ready_.messages_after_persist.empty()),
            .note = Say(held.empty() ? _("none held", "messages") : _("waiting for the disk"))};
        for (const raft::sim::DeferredMessage& promise : held) {
            if (card.lines.size() == kInsideLinesMax) break;
            card.lines.push_back({.text = MessageText(promise.message),
                                  .brief = Say(_("to {server}", "a message"),
                                               {{"server", NameOf(promise.message.to)}})});
        }
        const auto flights = view_.cluster.network().InFlight();
        const auto out = std::count_if(flights.begin(), flights.end(), [&](const auto* flight) {
            return flight->message.from == server_.id();
        });
        if (out > 0) card.foot = Say(_("{n} in flight"), {{"n", std::to_string(out)}});
        return card;
    }

    [[nodiscard]] InsideCard ApplyCard() const {
        InsideCard card{.title = _("Apply queue"),
                        .meaning = _("Committed entries that have not been applied to the state "
                                     "machine yet, in log order."),
                        .source = _("paper §5.3, Fig. 2 · dissertation §3.5")};
        const raft::Log& log = node_.log();
        const auto add = [&](Index first, Index last, bool highlighted) {
            for (Index index = first; index <= std::min(last, log.last_index()); ++index) {
                if (index < log.first_index() || card.lines.size() == kInsideLinesMax) return;
                card.lines.push_back(
                    {.text = EntryText(index, log.At(index)), .highlighted = highlighted});
            }
        };
        add(server_.machine().last_applied() + 1, server_.apply_until(), false);
        if (ready_.apply_last > server_.apply_until()) {
            add(ready_.apply_first, ready_.apply_last, true);
        }
        card.highlighted = Before(Stage::kApply) && !card.lines.empty();
        if (card.lines.empty()) card.note = Say(_("empty"));
        return card;
    }

    [[nodiscard]] InsideCard MachineCard() const {
        const auto& machine = server_.machine();
        InsideCard card{.title = _("State machine"),
                        .meaning = _("A key-value store. Applying the same entries in the same "
                                     "order produces the same state on every server."),
                        .source = _("paper §2 · dissertation §2.1"),
                        .note = Say(_("lastApplied {n}"), {{"n", Text(machine.last_applied())}})};
        for (const auto& [key, value] : machine.values()) {
            if (card.lines.size() == kInsideLinesMax) break;
            card.lines.push_back({.text = key + " = " + value});
        }
        return card;
    }

    [[nodiscard]] InsideCard ClientCard() const {
        InsideCard card{.title = _("Client"),
                        .meaning = _("The requests that are waiting at this server. A command is "
                                     "answered once its entry has been applied."),
                        .source = _("paper §8 · dissertation §6.3, §6.4")};
        const auto add = [&](raft::sim::RequestId id) {
            const Request* const request = RequestAt(view_.cluster, id);
            if (request == nullptr || card.lines.size() == kInsideLinesMax) return;
            card.lines.push_back({.text = Say(_("{client}: {command}"),
                                              {{"client", raft::PrintClient(request->client)},
                                               {"command", request->command()}})});
        };
        for (const auto& pending : server_.pending()) add(pending.request);
        for (const auto& read : server_.reads()) add(read.request);
        if (card.lines.empty()) card.note = Say(_("no requests"));
        return card;
    }

    // Draws nothing if `rect` is empty. Truncated or omitted lines appear in the tooltip.
    void DrawCard(const char* id, const InsideCard& card, const Rect& rect) {
        if (rect.width() <= 0 || rect.height() <= 0) return;
        FramedRect(canvas_, rect, theme_.radius,
                   card.highlighted ? theme_.accent_soft : theme_.card,
                   {card.highlighted ? theme_.accent : theme_.border,
                    card.highlighted ? theme_.line * 1.4F : theme_.thin});
        const Vec2 margin{theme_.space.small + theme_.space.hair, theme_.space.tight};
        const Rect in{rect.min + margin, rect.max - margin};
        const float pitch = theme_.type.small * 1.28F;
        float y = in.min.y;
        const auto write = [&](const std::string& text, const TextStyle& style) {
            DrawEllipsized(canvas_, {in.min.x, y + pitch / 2}, text, style, in.width());
            y += pitch;
        };
        write(Say(card.title), {card.highlighted ? theme_.accent : theme_.ink, theme_.type.small,
                                FontKind::kSemiBold});
        // Drop the note first if not all lines fit.
        const auto rows = static_cast<float>(card.lines.size() + (card.foot.empty() ? 0 : 1));
        const bool note = !card.note.empty() &&
                          (card.lines.size() <= 2 || y + (rows + 1) * pitch <= in.max.y + 1);
        bool cut = !note;
        if (note && y + pitch <= in.max.y + 1) {
            const TextStyle style{theme_.ink_soft, theme_.type.tiny};
            cut = canvas_.MeasureText(card.note, style).x > in.width();
            write(card.note, style);
        }
        const float label = LabelWidth(card, in.width());
        const float left = std::max((in.max.y + 1 - y) / pitch, 0.0F);
        const auto chosen = ChosenOf(card, static_cast<std::size_t>(left));
        for (const InsideLine* line : chosen) {
            cut = DrawLine(*line, {{in.min.x, y}, {in.max.x, y + pitch}}, label) || cut;
            y += pitch;
        }
        if (!card.foot.empty() && y + pitch <= in.max.y + 1) {
            write(card.foot, {card.foot_lit ? theme_.accent : theme_.ink_soft, theme_.type.tiny,
                              FontKind::kSemiBold});
        }
        std::vector<std::string> hint{Say(card.title), Say(card.meaning), Say(card.source)};
        if (cut || chosen.size() < card.lines.size()) {
            if (!note && !card.note.empty()) hint.push_back(card.note);
            for (const InsideLine& line : card.lines) {
                hint.push_back(line.label.empty() ? line.text : line.label + ": " + line.text);
            }
        }
        TooltipOver(view_, id, rect, hint);
    }

    // Returns the width of the label column; 0 if there are no labels.
    float LabelWidth(const InsideCard& card, float available) {
        const TextStyle style{theme_.ink, theme_.type.small, FontKind::kSemiBold};
        float width = 0;
        for (const InsideLine& line : card.lines) {
            if (line.label.empty()) continue;
            width = std::max(width, canvas_.MeasureText(line.label, style).x);
        }
        return width == 0 ? 0 : std::min(width + theme_.space.medium, available * 0.62F);
    }

    // Returns true if the text was truncated.
    bool DrawLine(const InsideLine& line, const Rect& row, float label) {
        const float y = row.center().y;
        const Color ink = line.highlighted ? theme_.accent : theme_.ink;
        if (line.highlighted) {
            const Vec2 beyond{theme_.space.tight, 0};
            canvas_.FillRect({row.min - beyond, row.max + beyond}, theme_.radius_small,
                             theme_.accent_soft);
        }
        const TextStyle bold{ink, theme_.type.small, FontKind::kSemiBold};
        if (label > 0) {
            DrawEllipsized(canvas_, {row.min.x, y}, line.label, bold, label - theme_.space.tight);
        }
        const TextStyle style = line.highlighted ? bold : TextStyle{ink, theme_.type.small};
        const float available = row.max.x - row.min.x - label;
        const bool cut = canvas_.MeasureText(line.text, style).x > available;
        DrawEllipsized(canvas_, {row.min.x + label, y},
                       cut && !line.brief.empty() ? line.brief : line.text, style, available);
        return cut;
    }

    struct Button {
        std::string label{};
        raft::sim::Command command{};
        std::string tip{};  // An explanation, or why it is disabled.
        bool enabled = true;
        bool destructive = false;
        bool primary = false;
    };

    // With only one row, shows the first of each pair: next stage and crash.
    void DrawButtons() {
        if (!view_.controls) return;
        const Rect& rect = places_.buttons;
        const bool pairs = places_.button_rows == 2;
        const float gap = 6 * theme_.scale;
        const Vec2 size{(rect.width() - gap) / 2,
                        pairs ? (rect.height() - gap) / 2 : rect.height()};
        const std::array<Button, 4> buttons{NextStage(), NextInput(), CrashHere(), SetBug()};
        for (std::size_t i = 0; i < buttons.size(); ++i) {
            if (!pairs && i % 2 == 1) continue;
            const bool right = pairs ? i % 2 == 1 : i == 2;
            const Vec2 corner =
                rect.min + Vec2{right ? size.x + gap : 0, pairs && i >= 2 ? size.y + gap : 0};
            DrawButton(buttons[i], {corner, corner + size}, i);
        }
    }

    [[nodiscard]] std::string WhyNothingIsDue() const {
        return view_.cluster.NextDue() ? ""
                                       : Say(_("Nothing is scheduled. Deliver a message, tick a "
                                               "clock or send a request."));
    }

    [[nodiscard]] Button NextStage() const {
        const Server* const at_work = AtWork(view_.cluster);
        const bool other = at_work != nullptr && at_work->id() != server_.id();
        return {.label = Say(_("Next stage")),
                .command = raft::sim::StepOnce{raft::sim::StepUnit::kStage},
                .tip = other ? Say(_("The next stage runs on {server}."),
                                   {{"server", NameOf(at_work->id())}})
                             : WhyNothingIsDue(),
                .enabled = view_.cluster.NextDue().has_value(),
                .primary = true};
    }

    [[nodiscard]] Button NextInput() const {
        const Server* const at_work = AtWork(view_.cluster);
        if (at_work == nullptr) {
            return {.label = Say(_("Next event")),
                    .command = raft::sim::StepOnce{},
                    .tip = WhyNothingIsDue(),
                    .enabled = view_.cluster.NextDue().has_value()};
        }
        const std::size_t left = kInsideStages - static_cast<std::size_t>(*at_work->stage());
        return {.label = Say(_("Finish this input")),
                .command = raft::sim::StepOnce{raft::sim::StepUnit::kStage,
                                               static_cast<std::uint32_t>(left)}};
    }

    // Crashes the server at its current stage or, if it is idle, arms a crash at its next write.
    [[nodiscard]] Button CrashHere() const {
        const raft::NodeId id = server_.id();
        const Placeholders placeholders{{"server", NameOf(id)}};
        if (!server_.up()) {
            return {.label = Say(_("Restart {server}"), placeholders),
                    .command = raft::sim::Restart{id}};
        }
        if (server_.paused()) {
            return {.label = Say(_("Resume {server}"), placeholders),
                    .command = raft::sim::Resume{id}};
        }
        if (works_at_) {
            return {.label = Say(WordsOf(*works_at_).crash, placeholders),
                    .command = raft::sim::Crash{id},
                    .destructive = true};
        }
        return {.label = Say(_("Crash {server} at its next write"), placeholders),
                .command = raft::sim::Crash{id, Stage::kPersist},
                .destructive = true};
    }

    // Toggles the injectable bug that belongs to the current stage.
    [[nodiscard]] Button SetBug() const {
        Bug bug = Bug::kAnswerBeforeDisk;
        MsgId label = _("Inject bug: reply before the write");
        if (Before(Stage::kStep)) {
            bug = Bug::kVoteWithoutLogCheck;
            label = _("Inject bug: skip the vote's log check");
        } else if (Before(Stage::kApply)) {
            bug = Bug::kApplyWhenAppended;
            label = _("Inject bug: apply before commit");
        }
        const bool broken = view_.cluster.options().node.bugs.Has(bug);
        const std::string name = raft::sim::BugName(bug);
        const bool everywhere = !view_.cluster.options().OnlyServerWith(bug).has_value();
        return {
            .label = broken ? Say(_("Fix bug {rule}"), {{"rule", name}}) : Say(label),
            .command = raft::sim::SetBug{bug, !broken},
            .tip =
                everywhere
                    ? name + "\n" +
                          Say(_(
                              "The bug affects every server until you fix it. Any safety violation "
                              "is reported."))
                    : raft::sim::BugNames(view_.cluster.options(), ", "),
            .destructive = !broken};
    }

    void DrawButton(const Button& button, const Rect& rect, std::size_t number) {
        const bool clicked = InvisibleButtonAt(("###inside-action-" + Text(number)).c_str(), rect);
        const bool hovered = ImGui::IsItemHovered();
        const bool highlighted = hovered && button.enabled;
        Color fill = highlighted ? theme_.hovered : theme_.raised;
        Color ink = theme_.ink;
        Color rim = theme_.border;
        if (button.destructive) {
            fill = theme_.alarm_soft;
            ink = theme_.alarm;
            rim = highlighted ? theme_.alarm : theme_.alarm.WithAlpha(0.35F);
        } else if (button.primary && button.enabled) {
            fill = rim = theme_.accent;
            ink = theme_.ink_on_accent;
        } else if (!button.enabled) {
            ink = theme_.ink_soft;
        }
        FramedRect(canvas_, rect, theme_.radius, fill, {rim, theme_.thin});
        TextStyle style{ink, theme_.type.small, FontKind::kSemiBold, Align::kCenter};
        const float available = rect.width() - theme_.space.medium;
        if (canvas_.MeasureText(button.label, style).x > available) style.size = theme_.type.tiny;
        canvas_.Text(rect.center(), Ellipsize(canvas_, button.label, style, available), style);
        if (hovered) {
            std::vector<std::string> lines{button.label};
            if (!button.tip.empty()) lines.push_back(button.tip);
            lines.push_back(raft::sim::Print(button.command));
            DrawTooltip(view_, lines);
        }
        if (clicked && button.enabled) view_.Do(button.command);
    }

    const View& view_;
    const Theme& theme_;
    ImguiCanvas canvas_;
    const Server& server_;
    const raft::Node& node_;
    const raft::Ready& ready_;
    InsidePlaces places_{};
    std::optional<Stage> next_{};      // The next stage; nullopt if the server cannot run.
    std::optional<Stage> works_at_{};  // The current input's next stage; nullopt if idle.
};

}  // namespace

void DrawInside(const View& view, const Rect& area) {
    if (DrawNotRecorded(view, area)) return;
    BeginPanel("###inside", area, view.theme.panel);
    InsideServer(view, area).Draw();
    EndPanel();
}

}  // namespace render::views
