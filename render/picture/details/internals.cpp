// The Internals view: how one server processes an input, stage by stage.
#include <algorithm>
#include <array>
#include <span>
#include <string>

#include "raft/sim/commands/fault_commands.h"
#include "raft/sim/commands/protocol_commands.h"
#include "raft/sim/commands/time_commands.h"
#include "raft/sim/script/bug_table.h"
#include "render/picture/parts/cluster_display.h"
#include "render/picture/parts/shapes.h"
#include "render/picture/picture.h"

namespace render::views {

namespace {

using raft::Bug;
using raft::Index;
using raft::sim::Cluster;
using raft::sim::Input;
using raft::sim::Request;
using raft::sim::Server;
using raft::sim::Stage;

constexpr std::size_t kInternalsStageCount = 6;
constexpr std::size_t kInternalsLinesMax = 12;  // Per card.
constexpr std::size_t kInternalsChipsMax = 24;

struct StageTexts {
    MsgId description;
    MsgId rationale;  // Answers "Why this order?"
    MsgId citation;
    MsgId crash_label;
};
StageTexts WordsOf(Stage stage) {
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
struct InternalsInput {
    MsgId chip_label;
    MsgId name;
    MsgId description;
    Color Theme::*color = &Theme::text_muted;
    Color Theme::*fill = &Theme::track_fill;
};
constexpr InternalsInput kInternalsTick{_("Tick"), _("Tick"), _("from the server's clock"),
                                        &Theme::tick_input, &Theme::tick_input_fill};
constexpr InternalsInput kInternalsMessage{_("Msg"), _("Message"), _("from another server"),
                                           &Theme::message_input, &Theme::message_input_fill};
constexpr InternalsInput kInternalsRequest{_("Req"), _("Request"), _("from a client"),
                                           &Theme::request_input, &Theme::request_input_fill};
constexpr InternalsInput kInternalsWritten{_("Disk"), _("Local input"),
                                           _("a finished disk write, or another local action")};
constexpr InternalsInput kInternalsLocalAction{_("Local"), _("Local input"),
                                               _("a finished disk write, or another local action")};

const InternalsInput& KindOf(const Input& input) {
    using enum Input::Kind;
    if (input.kind == kMessage) return kInternalsMessage;
    if (input.kind == kTimer || input.kind == kTick) return kInternalsTick;
    if (input.kind == kRequest) return kInternalsRequest;
    return input.kind == kWritten || input.kind == kWriteFailed ? kInternalsWritten
                                                                : kInternalsLocalAction;
}

// Returns the unpaused server that is in the middle of an input, or null. It runs next.
const Server* BusyServer(const Cluster& cluster) {
    for (const Server& server : cluster.servers()) {
        if (server.current_input() != nullptr && !server.paused()) return &server;
    }
    return nullptr;
}

// In order of preference: the selected server, the one processing an input, the one that acted last
// (while playback is paused), the leader, S1.
const Server& ServerToShow(const PictureView& view) {
    const Cluster& cluster = view.cluster;
    if (const Server* selected = ServerAt(cluster, view.input.selected_target)) return *selected;
    if (const Server* busy_server = BusyServer(cluster)) return *busy_server;
    if (!view.subject.is_playing) {
        const raft::sim::Event* last_event = view.past.find_event(cluster.last_event());
        if (last_event != nullptr && last_event->server.has_value() &&
            cluster.Has(*last_event->server)) {
            return cluster.server(*last_event->server);
        }
    }
    const auto leader = cluster.leader();
    return leader ? cluster.server(*leader) : cluster.servers().front();
}

// Returns the `Ready` of the current input; empty before its step stage has run.
const raft::Ready& ReadyOf(const Server& server) {
    static const raft::Ready empty_ready{};
    const bool has_stepped =
        server.current_input() != nullptr && server.next_stage() > Stage::kStep;
    return has_stepped ? server.ready() : empty_ready;
}

// Returns null if the cluster no longer stores the request.
const Request* RequestAt(const Cluster& cluster, raft::sim::RequestId id) {
    const auto& requests = cluster.requests();
    const auto found = std::ranges::lower_bound(requests, id, {}, &Request::id);
    return found != requests.end() && found->id == id ? &*found : nullptr;
}

// ---- Layout: a block diagram if there is space, else a column ----

// A rectangle is empty if there is no space for it. Less important parts are dropped first.
struct InternalsLayout {
    bool is_block_diagram = false;  // With arrows, queue title and color legend.
    Rect title{};
    Rect queue{};
    Rect input_legend{};
    Rect node{};
    Rect ready{};
    Rect disk{};
    Rect network{};
    Rect apply{};
    Rect machine{};
    Rect client{};
    Rect rationale{};
    Rect buttons{};
    int button_rows = 2;
    Rect stages{};
};

// These and the other lengths of the layout are in unscaled pixels.
constexpr float kInternalsGap = 8;
constexpr float kInternalsButtonGap = 6;
constexpr float kInternalsCardHeightMin = 74;  // Enough for two lines.

InternalsLayout InternalsAsBlockDiagram(const Rect& area, float scale) {
    constexpr float kLeftShare = 0.555F;  // Of the width, for the queue, the node and the controls.
    constexpr float kCardRowGap = 22;     // Between the two rows of cards below the Ready.
    InternalsLayout out;
    out.is_block_diagram = true;
    const Rect content_area = area.Inset(18 * scale);
    const float gap = 14 * scale;
    out.title = {content_area.min, {content_area.max.x, content_area.min.y + 26 * scale}};
    const float top = out.title.max.y + 10 * scale;
    const float bottom = content_area.max.y;
    const float split_x = content_area.min.x + content_area.width() * kLeftShare;

    out.stages = {{content_area.min.x, bottom - 30 * scale}, {split_x, bottom}};
    const float buttons_height = 2 * 32 * scale + kInternalsGap * scale;
    out.buttons = {{content_area.min.x, out.stages.min.y - gap - buttons_height},
                   {split_x, out.stages.min.y - gap}};
    const float upper_height = std::min(226 * scale, (bottom - top) * 0.46F);
    out.rationale = {{content_area.min.x, top + upper_height + gap},
                     {split_x, out.buttons.min.y - gap}};
    // The text needs no more height.
    out.rationale.max.y = std::min(out.rationale.max.y, out.rationale.min.y + 170 * scale);

    const float arrow_width = 34 * scale;
    const float queue_width = (split_x - content_area.min.x - arrow_width) * 0.56F;
    out.queue = {{content_area.min.x, top + 24 * scale},
                 {content_area.min.x + queue_width, top + 66 * scale}};
    out.input_legend = {{content_area.min.x, out.queue.max.y + gap},
                        {content_area.min.x + queue_width, top + upper_height}};
    out.node = {{content_area.min.x + queue_width + arrow_width, top},
                {split_x, top + upper_height}};
    out.ready = {{split_x + arrow_width, top}, {content_area.max.x, top + upper_height}};

    // The cards use all the width that the controls leave, since their titles need it.
    const float left = split_x + gap;
    const float card_gap = kInternalsGap * scale;
    const float y = out.ready.max.y + 28 * scale;
    const float height = (bottom - y - kCardRowGap * scale) / 2;
    const auto box = [&](float column, float column_count, float row) -> Rect {
        const float pitch = (content_area.max.x - left + card_gap) / column_count;
        const Vec2 corner{left + column * pitch, y + row * (height + kCardRowGap * scale)};
        return {corner, corner + Vec2{pitch - card_gap, height}};
    };
    out.disk = box(0, 3, 0);
    out.network = box(1, 3, 0);
    out.apply = box(2, 3, 0);
    out.client = box(0, 2, 1);
    out.machine = box(1, 2, 1);
    return out;
}

// Lays out as many cards as fit, in rows. Returns the bottom y.
float PlaceInRows(std::span<Rect* const> boxes, const Rect& bounds, float scale) {
    constexpr float kCardWidthMin = 108;   // Enough for every title.
    constexpr float kCardHeightMax = 112;  // Enough for five lines.
    const float gap = kInternalsGap * scale;
    const auto max_columns =
        Clamp(static_cast<int>((bounds.width() + gap) / (kCardWidthMin * scale + gap)), 1, 5);
    const auto count = static_cast<int>(boxes.size());
    const int columns = std::min(max_columns, count);
    const int rows = std::min(
        (count + columns - 1) / columns,
        static_cast<int>((bounds.height() + gap) / (kInternalsCardHeightMin * scale + gap)));
    if (rows < 1) return bounds.min.y;
    const float height =
        std::min((bounds.height() + gap) / static_cast<float>(rows) - gap, kCardHeightMax * scale);
    for (int number = 0; number < std::min(count, rows * columns); ++number) {
        const int row = number / columns;
        // The cards of an incomplete last row share its full width.
        const int cards_in_row = std::min(columns, count - row * columns);
        const float width = (bounds.width() - gap * static_cast<float>(cards_in_row - 1)) /
                            static_cast<float>(cards_in_row);
        const auto column = static_cast<float>(number % columns);
        const Vec2 corner =
            bounds.min + Vec2{column * (width + gap), static_cast<float>(row) * (height + gap)};
        *boxes[static_cast<std::size_t>(number)] = {corner, corner + Vec2{width, height}};
    }
    return bounds.min.y + static_cast<float>(rows) * (height + gap) - gap;
}

InternalsLayout InternalsAsColumn(const Rect& area, float scale) {
    constexpr float kLowPanelHeight = 300;
    constexpr float kTwoColumnsWidthMin = 410;
    constexpr float kRationaleWidthMin = 300;
    constexpr float kActionHeight = 27;  // Of a row of buttons.
    InternalsLayout out;
    const Rect content_area = area.Inset(10 * scale);
    const bool is_low_panel = area.height() < kLowPanelHeight * scale;
    const float gap = (is_low_panel ? 6 : kInternalsGap) * scale;
    float y = content_area.min.y;
    const auto row = [&](float height) -> Rect {
        const Rect rect{{content_area.min.x, y}, {content_area.max.x, y + height * scale}};
        y = rect.max.y + gap;
        return rect;
    };
    // In a low panel the queue is beside the title.
    out.title = row(is_low_panel ? 24 : 18);
    if (is_low_panel) {
        const float edge = content_area.min.x + content_area.width() * 0.66F;
        out.queue = {{edge + gap, out.title.min.y}, out.title.max};
        out.title.max.x = edge;
    }
    out.stages = row(22);
    if (!is_low_panel) out.queue = row(24);
    out.button_rows = is_low_panel ? 1 : 2;
    out.buttons = {
        {content_area.min.x,
         content_area.max.y -
             (is_low_panel ? kActionHeight : 2 * kActionHeight + kInternalsButtonGap) * scale},
        content_area.max};
    float remaining_height = out.buttons.min.y - gap - y;

    const bool has_two_columns = content_area.width() >= kTwoColumnsWidthMin * scale;
    const float ready_height = std::min(remaining_height, 136 * scale);
    out.ready = {{content_area.min.x, y}, {content_area.max.x, y + ready_height}};
    remaining_height -= ready_height + gap;
    const bool fits_more_cards = remaining_height >= kInternalsCardHeightMin * scale;
    if (has_two_columns) {
        const float edge = content_area.min.x + content_area.width() * 0.6F;
        out.ready.max.x = edge;
        (fits_more_cards ? out.node : out.disk) = {{edge + gap, y},
                                                   {content_area.max.x, y + ready_height}};
    }
    y += ready_height + gap;
    if (!fits_more_cards) return out;
    constexpr float kRationaleHeight = 80;
    const bool shows_rationale =
        remaining_height >= (kInternalsCardHeightMin + kInternalsGap + kRationaleHeight) * scale &&
        content_area.width() >= kRationaleWidthMin * scale;
    Rect bounds{{content_area.min.x, y}, {content_area.max.x, out.buttons.min.y - gap}};
    if (shows_rationale) bounds.max.y -= kRationaleHeight * scale + gap;
    std::vector<Rect*> boxes{&out.disk, &out.network, &out.apply, &out.machine, &out.client};
    if (!has_two_columns) boxes.insert(boxes.begin() + 1, &out.node);
    const float end = PlaceInRows(boxes, bounds, scale);
    if (shows_rationale)
        out.rationale = {{content_area.min.x, end + gap},
                         {content_area.max.x, out.buttons.min.y - gap}};
    out.rationale.max.y = std::min(out.rationale.max.y, out.rationale.min.y + 130 * scale);
    return out;
}

// ---- Cards: a title, a note and lines, as many as fit ----

struct InternalsLine {
    std::string label{};  // "1 HardState"; may be empty.
    std::string text{};
    bool highlighted = false;
    bool is_placeholder = false;  // A placeholder such as "none"; dropped first if space is short.
    std::string short_text{};     // Replaces `text` if that does not fit; may be empty.
};

struct InternalsCard {
    MsgId title{};
    MsgId description{};
    MsgId citation{};
    bool highlighted = false;  // The current stage involves this card.
    std::string note{};
    std::vector<InternalsLine> lines{};
    std::string footer{};
    bool footer_highlighted = false;
};

// Selects at most `max_lines` lines, preferring highlighted ones and dropping placeholders first.
std::vector<const InternalsLine*> ChosenOf(const InternalsCard& card, std::size_t max_lines) {
    const auto rank = [](const InternalsLine& line) {
        return line.highlighted ? 0 : line.is_placeholder ? 2 : 1;
    };
    std::vector<const InternalsLine*> chosen_lines;
    for (int wanted_rank = 0; wanted_rank < 3; ++wanted_rank) {
        for (const InternalsLine& line : card.lines) {
            if (rank(line) == wanted_rank && chosen_lines.size() < max_lines)
                chosen_lines.push_back(&line);
        }
    }
    // The pointers are into one vector, so sorting restores the original order.
    std::sort(chosen_lines.begin(), chosen_lines.end());
    return chosen_lines;
}

class InternalsServer {
  public:
    InternalsServer(const PictureView& view, const Rect& area)
        : view_(view),
          theme_(view.theme),
          canvas_(WindowCanvas(view)),
          server_(ServerToShow(view)),
          node_(server_.node()),
          ready_(ReadyOf(server_)) {
        constexpr Vec2 kDiagramSizeMin{740, 470};
        const float scale = theme_.scale;
        const bool fits_block_diagram =
            area.width() >= kDiagramSizeMin.x * scale && area.height() >= kDiagramSizeMin.y * scale;
        layout_ = fits_block_diagram ? InternalsAsBlockDiagram(area, scale)
                                     : InternalsAsColumn(area, scale);
        if (server_.current_input() != nullptr) input_stage_ = server_.next_stage();
        if (server_.up() && !server_.paused()) next_stage_ = server_.next_stage();
    }

    void Draw() {
        DrawTitle();
        DrawStages();
        DrawQueue();
        const InternalsCard node = NodeCard();
        const InternalsCard ready = ReadyCard();
        const InternalsCard disk = DiskCard();
        const InternalsCard network = NetworkCard();
        const InternalsCard apply = ApplyCard();
        if (layout_.is_block_diagram) {
            DrawInputLegend();
            DrawArrows(next_stage_ == Stage::kTake || node.highlighted, disk.highlighted,
                       network.highlighted, apply.highlighted);
        }
        DrawCard("###box-node", node, layout_.node);
        DrawCard("###box-ready", ready, layout_.ready);
        DrawCard("###box-disk", disk, layout_.disk);
        DrawCard("###box-network", network, layout_.network);
        DrawCard("###box-apply", apply, layout_.apply);
        DrawCard("###box-machine", MachineCard(), layout_.machine);
        DrawCard("###box-client", ClientCard(), layout_.client);
        if (layout_.rationale.height() > 0) DrawRationale();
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
    [[nodiscard]] bool IsNextStage(Stage stage) const { return input_stage_ == stage; }
    // Returns the current step's first event of this type, or null.
    template <class Event>
    [[nodiscard]] const Event* StepEventOf() const {
        for (const raft::NodeEvent& event : ready_.events) {
            if (const auto* typed_event = std::get_if<Event>(&event)) return typed_event;
        }
        return nullptr;
    }
    [[nodiscard]] std::string Role() const {
        if (!server_.up()) return Say(_("Down"));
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
        if (next_stage_) {
            status = Say(_("stage {n} of 6: {stage}"),
                         {{"n", Text(static_cast<std::size_t>(*next_stage_) + 1)},
                          {"stage", raft::sim::NameOf(*next_stage_)}});
        } else {
            status = Say(!server_.up()      ? _("crashed: only the disk remains")
                         : server_.paused() ? _("paused: not processing inputs")
                                            : _("idle: the queue is empty"));
        }
        if (const auto stage = server_.armed_crash_stage()) {
            status += Say(_("; will crash at {stage}"), {{"stage", raft::sim::NameOf(*stage)}});
        }
        return status;
    }

    void DrawTitle() {
        const Rect& rect = layout_.title;
        const std::string title = Say(_("Inside {server}"), {{"server", NameOf(server_.id())}});
        const TextStyle style{
            theme_.text, layout_.is_block_diagram ? theme_.font_size.title : theme_.font_size.body,
            FontKind::kSemiBold};
        const float y = rect.center().y;
        canvas_.Text({rect.min.x, y}, title, style);
        const float x = rect.min.x + canvas_.MeasureText(title, style).x + theme_.spacing.medium;
        DrawEllipsized(canvas_, {x, y}, Status(), {theme_.text_muted, theme_.font_size.small},
                       rect.max.x - x);
    }

    void DrawStages() {
        const Rect& rect = layout_.stages;
        const float gap = theme_.spacing.tight;
        const float width = (rect.width() - 5 * gap) / 6;
        float x = rect.min.x;
        for (std::size_t i = 0; i < kInternalsStageCount; ++i) {
            const auto stage = static_cast<Stage>(i);
            const Rect pill{{x, rect.min.y}, {x + width, rect.max.y}};
            x += width + gap;
            Color fill = theme_.track_fill;
            TextStyle style{theme_.text_muted, theme_.font_size.small, FontKind::kSemiBold,
                            Align::kCenter};
            if (next_stage_ == stage) {
                fill = theme_.accent;
                style.color = theme_.text_on_accent;
            } else if (input_stage_ && next_stage_ && stage < *next_stage_) {
                fill = theme_.accent_soft;
                style.color = theme_.accent;
            }
            canvas_.FillRect(pill, pill.height() / 2, fill);
            const std::string name = raft::sim::NameOf(stage);
            const float available = pill.width() - theme_.spacing.tight;
            if (canvas_.MeasureText(name, style).x > available) style.size = theme_.font_size.tiny;
            canvas_.Text(pill.center(), Ellipsize(canvas_, name, style, available), style);
            TooltipOver(view_, "###stage-" + name, pill,
                        {name, Say(WordsOf(stage).description), Say(WordsOf(stage).citation)});
        }
    }

    void DrawRationale() {
        const Rect& rect = layout_.rationale;
        FramedRect(canvas_, rect, theme_.corner_radius_large, theme_.accent_soft,
                   {theme_.accent_border, theme_.thin_stroke});
        const Rect content_area = rect.Inset(theme_.spacing.small + theme_.spacing.hairline);
        const float font_size = theme_.font_size.small;
        DrawEllipsized(canvas_, {content_area.min.x, content_area.min.y + font_size / 2},
                       Say(_("Why this order?")), {theme_.accent, font_size, FontKind::kSemiBold},
                       content_area.width());
        const auto stage = next_stage_ ? std::optional(WordsOf(*next_stage_)) : std::nullopt;
        const std::string text =
            Say(stage ? stage->rationale
                      : _("A server processes one input at a time, in six stages: take, step, "
                          "persist, send, apply and advance. It can crash at any stage."));
        const std::string source =
            Say(stage ? stage->citation : _("dissertation §10.2.1 · etcd: RawNode"));
        const Rect body{{content_area.min.x, content_area.min.y + font_size + theme_.spacing.tight},
                        content_area.max};
        // The text scrolls in a low box.
        BeginPanel("###why-order", body, theme_.accent_soft, true);
        const Vec2 at = FromImgui(ImGui::GetCursorScreenPos());
        const float width = body.width() - 12 * theme_.scale;
        const float height = WrappedHeight(view_, text, FontKind::kRegular, font_size, width);
        const float tiny = theme_.font_size.tiny;
        DrawWrappedText(view_, at, text, FontKind::kRegular, font_size, theme_.text, width);
        DrawWrappedText(view_, at + Vec2{0, height + theme_.spacing.tight}, source,
                        FontKind::kSemiBold, tiny, theme_.text_muted, width);
        ImGui::Dummy({1, height + WrappedHeight(view_, source, FontKind::kSemiBold, tiny, width) +
                             theme_.spacing.tight});
        EndPanel();
    }

    [[nodiscard]] std::vector<std::string> HintOf(const Input& input) const {
        const InternalsInput& kind = KindOf(input);
        std::string description = Say(kind.description);
        if (input.kind == Input::Kind::kMessage) {
            description = raft::NameOf(raft::TypeOf(input.message)) +
                          (" " + Say(_("from {server}"), {{"server", NameOf(input.message.from)}}));
        } else if (input.kind == Input::Kind::kWritten) {
            description = Say(_("Write {n} is on disk."), {{"n", Text(input.argument)}});
        } else if (input.kind == Input::Kind::kWriteFailed) {
            description = Say(_("A disk write has failed."));
        } else if (input.kind == Input::Kind::kRequest) {
            const Request* const request = RequestAt(view_.cluster, input.argument);
            if (request != nullptr) {
                description = raft::PrintClient(request->client) + ": " +
                              view_.translator.Say(request->Name());
            }
        }
        return {Say(kind.name), description};
    }

    void DrawQueue() {
        const Rect& rect = layout_.queue;
        const TextStyle label_style{theme_.text_muted, theme_.font_size.small, FontKind::kSemiBold};
        const std::string title = Say(_("Input queue"));
        const float middle = rect.center().y;
        float x = rect.min.x;
        if (layout_.is_block_diagram) {
            const bool highlighted = next_stage_ == Stage::kTake;
            DrawEllipsized(canvas_, {x, rect.min.y - 12 * theme_.scale}, title, label_style,
                           rect.width());
            FramedRect(canvas_, rect, theme_.corner_radius, theme_.card_fill,
                       {highlighted ? theme_.accent : theme_.border,
                        highlighted ? theme_.normal_stroke : theme_.thin_stroke});
            x += theme_.spacing.small;
        }
        const std::size_t in_progress_count = server_.current_input() != nullptr ? 1 : 0;
        const std::size_t total_count = in_progress_count + server_.queued();
        if (total_count == 0) {
            const std::string empty_text = Say(_("empty"));
            DrawEllipsized(canvas_, {x, middle},
                           layout_.is_block_diagram ? empty_text : title + ": " + empty_text,
                           {theme_.text_muted, theme_.font_size.small}, rect.max.x - x);
            return TooltipOver(view_, "###queue", rect,
                               {title,
                                Say(_("Messages, client requests and timer ticks wait here, and "
                                      "are processed in order of arrival.")),
                                Say(_("A single event loop, as with etcd's RawNode"))});
        }
        const float overflow_label_width =
            canvas_.MeasureText("+999", label_style).x + theme_.spacing.small;
        std::size_t drawn_count = 0;
        for (; drawn_count < std::min(total_count, kInternalsChipsMax); ++drawn_count) {
            const bool highlighted = drawn_count < in_progress_count;
            const Input& input = highlighted ? *server_.current_input()
                                             : server_.queued(drawn_count - in_progress_count);
            const float available =
                rect.max.x - (drawn_count + 1 == total_count ? 0 : overflow_label_width) - x;
            const float width = DrawChip(input, highlighted, {x, middle}, available, drawn_count);
            if (width == 0) break;
            x += width + theme_.spacing.tight;
        }
        if (drawn_count == total_count) return;
        canvas_.Text({x + theme_.spacing.tight, middle}, "+" + Text(total_count - drawn_count),
                     label_style);
    }

    // Draws one queued input and returns its width, or 0 if it does not fit.
    float DrawChip(const Input& input, bool highlighted, Vec2 at, float available,
                   std::size_t number) {
        const InternalsInput& kind = KindOf(input);
        const Color ink = theme_.*kind.color;
        const std::string label = Say(kind.chip_label);
        const TextStyle style{ink, theme_.font_size.small, FontKind::kSemiBold, Align::kCenter};
        const float half = (layout_.is_block_diagram ? 15 : 12) * theme_.scale;
        const float width = std::max((layout_.is_block_diagram ? 50 : 40) * theme_.scale,
                                     canvas_.MeasureText(label, style).x + theme_.spacing.medium);
        if (width > available) return 0;
        const Rect box{{at.x, at.y - half}, {at.x + width, at.y + half}};
        FramedRect(canvas_, box, theme_.corner_radius, theme_.*kind.fill,
                   {ink, highlighted ? theme_.thick_stroke : theme_.thin_stroke});
        canvas_.Text(box.center(), label, style);
        TooltipOver(view_, "###chip-" + Text(number), box, HintOf(input));
        return width;
    }

    void DrawInputLegend() {
        const Rect& rect = layout_.input_legend;
        const std::array kinds{&kInternalsTick, &kInternalsMessage, &kInternalsRequest};
        const TextStyle name_style{theme_.text, theme_.font_size.small, FontKind::kSemiBold};
        const float pitch = 23 * theme_.scale;
        const float dot_radius = 6 * theme_.scale;
        float width = 0;
        for (const InternalsInput* kind : kinds) {
            width = std::max(width, canvas_.MeasureText(Say(kind->name), name_style).x);
        }
        const float x = rect.min.x + 3 * dot_radius;
        const float description_x = x + width + theme_.spacing.medium;
        float y = rect.min.y + pitch / 2;
        for (const InternalsInput* kind : kinds) {
            if (y + pitch / 2 > rect.max.y) return;
            canvas_.Disc({rect.min.x + dot_radius, y}, dot_radius, theme_.*(kind->color));
            canvas_.Text({x, y}, Say(kind->name), name_style);
            DrawEllipsized(canvas_, {description_x, y}, Say(kind->description),
                           {theme_.text_muted, theme_.font_size.small}, rect.max.x - description_x);
            y += pitch;
        }
    }

    void DrawArrows(bool node_highlighted, bool disk_highlighted, bool network_highlighted,
                    bool apply_highlighted) {
        const auto arrow = [&](Vec2 from, Vec2 to, bool highlighted, bool has_head = true) {
            const Color color = highlighted ? theme_.accent : theme_.link_color;
            canvas_.Line(from, to,
                         {color, highlighted ? theme_.normal_stroke * 1.4F : theme_.normal_stroke});
            if (has_head) DrawArrowHead(canvas_, from, to, 6 * theme_.scale, 0.6F, color);
        };
        const auto down = [&](const Rect& from, const Rect& to, bool highlighted) {
            const float x = (from.width() < to.width() ? from : to).center().x;
            arrow({x, from.max.y}, {x, to.min.y}, highlighted);
        };
        const InternalsLayout& layout = layout_;
        const float y = layout.queue.center().y;
        arrow({layout.queue.max.x, y}, {layout.node.min.x, y}, node_highlighted);
        arrow({layout.node.max.x, y}, {layout.ready.min.x, y}, false);
        down(layout.ready, layout.disk, disk_highlighted);
        down(layout.ready, layout.network, network_highlighted);
        down(layout.ready, layout.apply, apply_highlighted);
        down(layout.apply, layout.machine, apply_highlighted);
        const float bottom_row_y = layout.machine.center().y;
        arrow({layout.machine.min.x, bottom_row_y}, {layout.client.max.x, bottom_row_y},
              apply_highlighted, false);
    }

    [[nodiscard]] std::string TimerLine() const {
        const raft::sim::Micros now = view_.cluster.now();
        if (server_.up() && server_.timer_held() && StepEventOf<raft::TimerRestarted>() == nullptr)
            return Say(_("timers are held"));
        if (node_.leading() != nullptr) {
            const auto time_left = server_.TimeUntilTimer(now);
            return time_left ? Say(_("next timer in {left}"), {{"left", DurationText(*time_left)}})
                             : Say(_("no timer is running"));
        }
        if (!server_.up() || !node_.election_timer_runs()) return Say(_("no timer is running"));
        if (StepEventOf<raft::TimerRestarted>() != nullptr) return Say(_("election timer reset"));
        return Say(
            _("election timer: {left} left"),
            {{"left", DurationText(node_.election_timeout() - server_.ElectionElapsed(now))}});
    }

    // Lines changed by the current step are highlighted.
    [[nodiscard]] InternalsCard NodeCard() const {
        InternalsCard card{
            .title = _("Raft node"),
            .description =
                _("The protocol logic: a function of its state and one input. It does no "
                  "I/O, and lists what to persist, send and apply in a Ready."),
            .citation = _("paper Fig. 2 · etcd: RawNode"),
            .highlighted = IsNextStage(Stage::kStep),
            .note = Say(_("Step · Tick · Propose"))};
        const auto add = [&](std::string text, bool highlighted) {
            card.lines.push_back({.text = std::move(text), .highlighted = highlighted});
        };
        const auto* vote = StepEventOf<raft::VoteJudged>();
        const bool granted_vote =
            vote != nullptr && !vote->is_pre_vote && vote->verdict == raft::VoteVerdict::kGranted;
        add(Say(_("term {term} · votedFor {vote}"),
                {{"term", Text(node_.current_term())}, {"vote", NameOf(node_.voted_for())}}),
            granted_vote || StepEventOf<raft::TermChanged>() != nullptr ||
                StepEventOf<raft::VotedForSelf>() != nullptr);

        const bool omits_leader =
            !server_.up() || node_.leading() != nullptr || node_.role() == raft::Role::kCandidate;
        add(omits_leader     ? Role()
            : node_.leader() ? Say(_("{role} of {server}"),
                                   {{"role", Role()}, {"server", NameOf(node_.leader())}})
                             : Say(_("{role}, leader unknown"), {{"role", Role()}}),
            StepEventOf<raft::RoleChanged>() != nullptr ||
                StepEventOf<raft::LeaderChanged>() != nullptr);

        const auto* log_change = StepEventOf<raft::LogChanged>();
        const Index last_index = node_.log().last_index();
        Index previous_last_index = last_index;
        if (log_change != nullptr) {
            previous_last_index = log_change->is_truncation() ? log_change->last_changed_index
                                                              : log_change->first_changed_index - 1;
        }
        add(Say(previous_last_index != last_index ? _("last index {from} → {n}")
                                                  : _("last index {n}"),
                {{"from", Text(previous_last_index)}, {"n", Text(last_index)}}),
            log_change != nullptr);

        const auto* commit_change = StepEventOf<raft::CommitAdvanced>();
        add(Say(commit_change != nullptr ? _("commitIndex {from} → {n}") : _("commitIndex {n}"),
                {{"from", Text(commit_change != nullptr ? commit_change->from : 0)},
                 {"n", Text(node_.commit_index())}}),
            commit_change != nullptr);
        add(TimerLine(), StepEventOf<raft::TimerRestarted>() != nullptr);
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
        return Text(index) + (entry.is_bare() ? "" : ": " + raft::sim::PrintEntryContent(entry));
    }
    // Shows only type and receiver, since the body is gone once the message is sent.
    [[nodiscard]] std::string MessageText(const raft::Message& message) const {
        return raft::NameOf(raft::TypeOf(message)) + (" → " + NameOf(message.to));
    }

    [[nodiscard]] std::string EntriesToSave() const {
        if (!ready_.first_changed_index) return {};
        if (ready_.entries.empty()) {
            return Say(_("delete from index {n}"), {{"n", Text(*ready_.first_changed_index)}});
        }
        std::string text;
        Index index = *ready_.first_changed_index;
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

    [[nodiscard]] InternalsCard ReadyCard() const {
        InternalsCard card{
            .title = _("Ready"),
            .description = _("The output of one step: what to persist, then send, then apply."),
            .citation = _("dissertation §3.8, §10.2.1 · etcd: Ready"),
            .note = Say(_("the node's output, in order")),
            .footer = Say(_("then Advance()")),
            .footer_highlighted = IsNextStage(Stage::kAdvance)};
        const auto add = [&](const char* label, Stage stage, const std::string& text,
                             const MsgId& placeholder = {}) {
            card.lines.push_back(
                {.label = label,
                 .text = text.empty() ? Say(placeholder.empty() ? _("none") : placeholder) : text,
                 .highlighted = !text.empty() && IsNextStage(stage),
                 .is_placeholder = text.empty()});
        };
        const auto& hard_state = ready_.hard_state;
        add("1 HardState", Stage::kPersist,
            !hard_state
                ? ""
                : Say(_("term {term}, votedFor {vote}"),
                      {{"term", Text(hard_state->term)}, {"vote", NameOf(hard_state->voted_for)}}));
        add("1 Entries", Stage::kPersist, EntriesToSave());
        const auto& snapshot = ready_.snapshot;
        add("1 Snapshot", Stage::kPersist,
            !snapshot ? ""
                      : Say(_("up to index {n}"), {{"n", Text(snapshot->last_included.index)}}));
        add("2 Messages", Stage::kSend, MessagesToSend());
        add("3 CommittedEntries", Stage::kApply,
            ready_.last_apply_index == 0
                ? ""
                : Say(_("indexes {first} to {last}"), {{"first", Text(ready_.first_apply_index)},
                                                       {"last", Text(ready_.last_apply_index)}}),
            _("none yet"));
        if (!server_.up()) return card;  // SoftState does not survive a crash.
        card.lines.push_back({.label = "SoftState",
                              .text = Say(_("leader {leader}, role {role}"),
                                          {{"leader", NameOf(node_.leader())}, {"role", Role()}})});
        return card;
    }

    [[nodiscard]] InternalsCard DiskCard() const {
        const raft::sim::Disk& disk = server_.disk();
        const raft::DiskState& durable = disk.durable();
        InternalsCard card{
            .title = _("Disk"),
            .description = _("The state that survives a crash: currentTerm, votedFor, the "
                             "log and the snapshot. One fsync runs at a time."),
            .citation = _("paper Fig. 2 · dissertation §3.8"),
            .highlighted =
                disk.fsync_in_progress() || (IsNextStage(Stage::kPersist) && ready_.must_save())};
        if (disk.fsync_in_progress()) {
            const auto time_left =
                std::max<raft::Micros>(0, disk.fsync_done_at() - view_.cluster.now());
            card.note = Say(_("writing: {left} left"), {{"left", DurationText(time_left)}});
        } else if (disk.has_pending_writes()) {
            card.note = Say(_("pending writes: {n}"), {{"n", Text(disk.pending_writes().size())}});
        } else {
            const auto [low, high] =
                server_.fsync_duration_override().value_or(view_.cluster.options().fsync_duration);
            card.note = Say(_("fsync {length}"),
                            {{"length", (low < high ? "≤ " : "") + DurationText(high)}});
        }
        for (std::string& fault : DiskFaultTexts(disk, view_.translator))
            card.lines.push_back({.text = std::move(fault), .highlighted = true});
        const auto add = [&](const MsgId& text, const Placeholders& placeholders) {
            card.lines.push_back({.text = Say(text, placeholders)});
        };
        add(_("term {n}"), {{"n", Text(durable.hard_state.term)}});
        add(_("votedFor {vote}"), {{"vote", NameOf(durable.hard_state.voted_for)}});
        add(durable.log.empty() ? _("log empty") : _("log {first}..{last}"),
            {{"first", Text(durable.log.first_index())}, {"last", Text(durable.log.last_index())}});
        const Index base = durable.log.base().index;
        if (base > 0) add(_("snapshot up to {n}"), {{"n", Text(base)}});
        return card;
    }

    [[nodiscard]] InternalsCard NetworkCard() const {
        const auto& deferred_messages = server_.deferred_messages();
        InternalsCard card{
            .title = _("Network"),
            .description =
                _("Messages are sent immediately unless they depend on the disk. Votes and "
                  "acknowledgements are held until the write is durable."),
            .citation = _("dissertation §3.8, §10.2.1"),
            .highlighted = IsNextStage(Stage::kSend) &&
                           !(ready_.messages.empty() && ready_.messages_after_persist.empty()),
            .note = Say(deferred_messages.empty() ? _("none held", "messages")
                                                  : _("waiting for the disk"))};
        for (const raft::sim::DeferredMessage& deferred : deferred_messages) {
            if (card.lines.size() == kInternalsLinesMax) break;
            card.lines.push_back({.text = MessageText(deferred.message),
                                  .short_text = Say(_("to {server}", "a message"),
                                                    {{"server", NameOf(deferred.message.to)}})});
        }
        const auto outgoing_count =
            std::ranges::count(view_.cluster.network().InFlight(), server_.id(),
                               [](const auto* one) { return one->message.from; });
        if (outgoing_count > 0)
            card.footer = Say(_("{n} in flight"), {{"n", std::to_string(outgoing_count)}});
        return card;
    }

    [[nodiscard]] InternalsCard ApplyCard() const {
        InternalsCard card{
            .title = _("Apply queue"),
            .description = _("Committed entries that have not been applied to the state "
                             "machine yet, in log order."),
            .citation = _("paper §5.3, Fig. 2 · dissertation §3.5")};
        const raft::Log& log = node_.log();
        const auto add = [&](Index first, Index last, bool highlighted) {
            for (Index index = first; index <= std::min(last, log.last_index()); ++index) {
                if (index < log.first_index() || card.lines.size() == kInternalsLinesMax) return;
                card.lines.push_back(
                    {.text = EntryText(index, log.At(index)), .highlighted = highlighted});
            }
        };
        add(server_.state_machine().last_applied() + 1, server_.apply_limit_index(), false);
        if (ready_.last_apply_index > server_.apply_limit_index()) {
            add(ready_.first_apply_index, ready_.last_apply_index, true);
        }
        card.highlighted = IsNextStage(Stage::kApply) && !card.lines.empty();
        if (card.lines.empty()) card.note = Say(_("empty"));
        return card;
    }

    [[nodiscard]] InternalsCard MachineCard() const {
        const auto& machine = server_.state_machine();
        InternalsCard card{
            .title = _("State machine"),
            .description = _("A key-value store. Applying the same entries in the same "
                             "order produces the same state on every server."),
            .citation = _("paper §2 · dissertation §2.1"),
            .note = Say(_("lastApplied {n}"), {{"n", Text(machine.last_applied())}})};
        for (const auto& [key, value] : machine.values()) {
            if (card.lines.size() == kInternalsLinesMax) break;
            card.lines.push_back({.text = key + " = " + value});
        }
        return card;
    }

    [[nodiscard]] InternalsCard ClientCard() const {
        InternalsCard card{
            .title = _("Client"),
            .description = _("The requests that are waiting at this server. A command is "
                             "answered once its entry has been applied."),
            .citation = _("paper §8 · dissertation §6.3, §6.4")};
        const auto add = [&](raft::sim::RequestId id) {
            const Request* const request = RequestAt(view_.cluster, id);
            if (request == nullptr || card.lines.size() == kInternalsLinesMax) return;
            card.lines.push_back(
                {.text = Say(_("{client}: {command}"),
                             {{"client", raft::PrintClient(request->client)},
                              {"command", view_.translator.Say(request->Name())}})});
        };
        for (const auto& pending : server_.pending_requests()) add(pending.request_id);
        for (const auto& read : server_.waiting_reads()) add(read.request_id);
        if (card.lines.empty()) card.note = Say(_("no requests"));
        return card;
    }

    // Draws nothing if `rect` is empty. Truncated or omitted lines appear in the tooltip.
    void DrawCard(const char* id, const InternalsCard& card, const Rect& rect) {
        if (rect.width() <= 0 || rect.height() <= 0) return;
        FramedRect(canvas_, rect, theme_.corner_radius,
                   card.highlighted ? theme_.accent_soft : theme_.card_fill,
                   {card.highlighted ? theme_.accent : theme_.border,
                    card.highlighted ? theme_.normal_stroke * 1.4F : theme_.thin_stroke});
        const Vec2 margin{theme_.spacing.small + theme_.spacing.hairline, theme_.spacing.tight};
        const Rect content_area{rect.min + margin, rect.max - margin};
        const float pitch = theme_.font_size.small * 1.28F;
        float y = content_area.min.y;
        const auto write = [&](const std::string& text, const TextStyle& style) {
            DrawEllipsized(canvas_, {content_area.min.x, y + pitch / 2}, text, style,
                           content_area.width());
            y += pitch;
        };
        write(Say(card.title), {card.highlighted ? theme_.accent : theme_.text,
                                theme_.font_size.small, FontKind::kSemiBold});
        // Drop the note first if not all lines fit.
        const auto rows = static_cast<float>(card.lines.size() + (card.footer.empty() ? 0 : 1));
        const bool shows_note =
            !card.note.empty() &&
            (card.lines.size() <= 2 || y + (rows + 1) * pitch <= content_area.max.y + 1);
        bool is_truncated = !shows_note;
        if (shows_note && y + pitch <= content_area.max.y + 1) {
            const TextStyle style{theme_.text_muted, theme_.font_size.tiny};
            is_truncated = canvas_.MeasureText(card.note, style).x > content_area.width();
            write(card.note, style);
        }
        const float label_width = LabelWidth(card, content_area.width());
        const float remaining_lines = std::max((content_area.max.y + 1 - y) / pitch, 0.0F);
        const auto chosen_lines = ChosenOf(card, static_cast<std::size_t>(remaining_lines));
        for (const InternalsLine* line : chosen_lines) {
            is_truncated =
                DrawLine(*line, {{content_area.min.x, y}, {content_area.max.x, y + pitch}},
                         label_width) ||
                is_truncated;
            y += pitch;
        }
        if (!card.footer.empty() && y + pitch <= content_area.max.y + 1) {
            write(card.footer, {card.footer_highlighted ? theme_.accent : theme_.text_muted,
                                theme_.font_size.tiny, FontKind::kSemiBold});
        }
        std::vector<std::string> hint{Say(card.title), Say(card.description), Say(card.citation)};
        if (is_truncated || chosen_lines.size() < card.lines.size()) {
            if (!shows_note && !card.note.empty()) hint.push_back(card.note);
            for (const InternalsLine& line : card.lines) {
                hint.push_back(line.label.empty() ? line.text : line.label + ": " + line.text);
            }
        }
        TooltipOver(view_, id, rect, hint);
    }

    // Returns the width of the label column; 0 if there are no labels.
    float LabelWidth(const InternalsCard& card, float available) {
        const TextStyle style{theme_.text, theme_.font_size.small, FontKind::kSemiBold};
        float width = 0;
        for (const InternalsLine& line : card.lines) {
            if (line.label.empty()) continue;
            width = std::max(width, canvas_.MeasureText(line.label, style).x);
        }
        return width == 0 ? 0 : std::min(width + theme_.spacing.medium, available * 0.62F);
    }

    // Returns true if the text was truncated.
    bool DrawLine(const InternalsLine& line, const Rect& row, float label_width) {
        const float y = row.center().y;
        const Color ink = line.highlighted ? theme_.accent : theme_.text;
        if (line.highlighted) {
            const Vec2 padding{theme_.spacing.tight, 0};
            canvas_.FillRect({row.min - padding, row.max + padding}, theme_.corner_radius_small,
                             theme_.accent_soft);
        }
        const TextStyle bold{ink, theme_.font_size.small, FontKind::kSemiBold};
        if (label_width > 0) {
            DrawEllipsized(canvas_, {row.min.x, y}, line.label, bold,
                           label_width - theme_.spacing.tight);
        }
        const TextStyle style = line.highlighted ? bold : TextStyle{ink, theme_.font_size.small};
        const float available = row.max.x - row.min.x - label_width;
        const bool is_truncated = canvas_.MeasureText(line.text, style).x > available;
        DrawEllipsized(canvas_, {row.min.x + label_width, y},
                       is_truncated && !line.short_text.empty() ? line.short_text : line.text,
                       style, available);
        return is_truncated;
    }

    struct Button {
        std::string label{};
        raft::sim::Command command{};
        std::string tooltip{};  // An explanation, or why it is disabled.
        bool enabled = true;
        bool destructive = false;
        bool primary = false;
    };

    // With only one row, shows the first of each pair: next stage and crash.
    void DrawButtons() {
        if (!view_.style.shows_controls) return;
        const Rect& rect = layout_.buttons;
        const bool has_two_rows = layout_.button_rows == 2;
        const float gap = kInternalsButtonGap * theme_.scale;
        const Vec2 size{(rect.width() - gap) / 2,
                        has_two_rows ? (rect.height() - gap) / 2 : rect.height()};
        const std::array<Button, 4> buttons{NextStage(), NextInput(), CrashHere(), SetBug()};
        for (std::size_t i = 0; i < buttons.size(); ++i) {
            if (!has_two_rows && i % 2 == 1) continue;
            const bool in_right_column = has_two_rows ? i % 2 == 1 : i == 2;
            const Vec2 corner = rect.min + Vec2{in_right_column ? size.x + gap : 0,
                                                has_two_rows && i >= 2 ? size.y + gap : 0};
            DrawButton(buttons[i], {corner, corner + size}, i);
        }
    }

    [[nodiscard]] std::string WhyNothingIsDue() const {
        return view_.cluster.NextDue() ? ""
                                       : Say(_("Nothing is scheduled. Deliver a message, tick a "
                                               "clock or send a request."));
    }

    [[nodiscard]] Button NextStage() const {
        const Server* const busy_server = BusyServer(view_.cluster);
        const bool runs_elsewhere = busy_server != nullptr && busy_server->id() != server_.id();
        return {.label = Say(_("Next stage")),
                .command = raft::sim::StepOnce{raft::sim::StepUnit::kStage},
                .tooltip = runs_elsewhere ? Say(_("The next stage runs on {server}."),
                                                {{"server", NameOf(busy_server->id())}})
                                          : WhyNothingIsDue(),
                .enabled = view_.cluster.NextDue().has_value(),
                .primary = true};
    }

    [[nodiscard]] Button NextInput() const {
        const Server* const busy_server = BusyServer(view_.cluster);
        if (busy_server == nullptr) {
            return {.label = Say(_("Next event")),
                    .command = raft::sim::StepOnce{},
                    .tooltip = WhyNothingIsDue(),
                    .enabled = view_.cluster.NextDue().has_value()};
        }
        const std::size_t stages_left =
            kInternalsStageCount - static_cast<std::size_t>(*busy_server->next_stage());
        return {.label = Say(_("Finish this input")),
                .command = raft::sim::StepOnce{raft::sim::StepUnit::kStage,
                                               static_cast<std::uint32_t>(stages_left)}};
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
        if (input_stage_) {
            return {.label = Say(WordsOf(*input_stage_).crash_label, placeholders),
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
        if (IsNextStage(Stage::kStep)) {
            bug = Bug::kVoteWithoutLogCheck;
            label = _("Inject bug: skip the vote's log check");
        } else if (IsNextStage(Stage::kApply)) {
            bug = Bug::kApplyWhenAppended;
            label = _("Inject bug: apply before commit");
        }
        const bool is_injected = view_.cluster.options().node.bugs.Has(bug);
        const std::string name = raft::sim::BugName(bug);
        const bool affects_all_servers = !view_.cluster.options().OnlyServerWith(bug).has_value();
        return {
            .label = is_injected ? Say(_("Fix bug {rule}"), {{"rule", name}}) : Say(label),
            .command = raft::sim::SetBug{bug, !is_injected},
            .tooltip =
                affects_all_servers
                    ? name + "\n" +
                          Say(_(
                              "The bug affects every server until you fix it. Any safety violation "
                              "is reported."))
                    : raft::sim::BugNames(view_.cluster.options(), ", "),
            .destructive = !is_injected};
    }

    void DrawButton(const Button& button, const Rect& rect, std::size_t number) {
        const bool clicked =
            InvisibleButtonAt(("###internals-action-" + Text(number)).c_str(), rect);
        const bool hovered = ImGui::IsItemHovered();
        const bool highlighted = hovered && button.enabled;
        Color fill = highlighted ? theme_.hover_fill : theme_.button_fill;
        Color text_color = theme_.text;
        Color border_color = theme_.border;
        if (button.destructive) {
            fill = theme_.alarm_soft;
            text_color = theme_.alarm;
            border_color = highlighted ? theme_.alarm : theme_.alarm.WithAlpha(0.35F);
        } else if (button.primary && button.enabled) {
            fill = border_color = theme_.accent;
            text_color = theme_.text_on_accent;
        } else if (!button.enabled) {
            text_color = theme_.text_muted;
        }
        FramedRect(canvas_, rect, theme_.corner_radius, fill, {border_color, theme_.thin_stroke});
        TextStyle style{text_color, theme_.font_size.small, FontKind::kSemiBold, Align::kCenter};
        const float available = rect.width() - theme_.spacing.medium;
        if (canvas_.MeasureText(button.label, style).x > available)
            style.size = theme_.font_size.tiny;
        canvas_.Text(rect.center(), Ellipsize(canvas_, button.label, style, available), style);
        if (hovered) {
            std::vector<std::string> lines{button.label};
            if (!button.tooltip.empty()) lines.push_back(button.tooltip);
            DrawTooltip(view_, lines);
        }
        if (clicked && button.enabled) view_.Do(button.command);
    }

    const PictureView& view_;
    const Theme& theme_;
    ImguiCanvas canvas_;
    const Server& server_;
    const raft::Node& node_;
    const raft::Ready& ready_;
    InternalsLayout layout_{};
    std::optional<Stage> next_stage_{};   // nullopt if the server cannot run.
    std::optional<Stage> input_stage_{};  // The current input's next stage; nullopt if idle.
};

}  // namespace

void DrawInternals(const PictureView& view, const Rect& area) {
    if (DrawNotRecorded(view, area, Knowledge::kInternals)) return;
    BeginPanel("###internals", area, view.theme.panel_fill);
    InternalsServer(view, area).Draw();
    EndPanel();
}

}  // namespace render::views
