// The context menu of a server, link, message, event or the cluster, and its variant in lessons.
#include <algorithm>
#include <array>
#include <cfloat>
#include <cmath>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "raft/sim/script/client_commands.h"
#include "raft/sim/script/fault_commands.h"
#include "raft/sim/script/manual_commands.h"
#include "raft/sim/script/message_commands.h"
#include "raft/sim/script/protocol_commands.h"
#include "raft/sim/script/script.h"
#include "raft/sim/script/setup_commands.h"
#include "render/views/actions.h"
#include "render/views/cluster_display.h"
#include "render/views/course/lesson.h"
#include "render/views/views.h"

namespace render::views {

namespace {

namespace sim = raft::sim;
using raft::NodeId;

// ---- Menu content ----

struct MenuRow {
    std::string label{};
    Intent does{};
    std::string command{};  // The equivalent typed command; empty if there is none.
    std::string why_not{};  // Why the row is disabled; empty if it is enabled.
    bool line_before = false;
};

// Builds the rows of one menu.
class MenuRows {
  public:
    explicit MenuRows(const View& view) : view_(view) {}

    void Add(const MsgId& label, const sim::Command& command, const MsgId& why_not = {}) {
        Add(label, {}, command, why_not);
    }
    void Add(const MsgId& label, const Placeholders& gaps, sim::Command command,
             const MsgId& why_not = {}) {
        std::string text = sim::Print(command);
        Push(label, gaps, std::move(command), std::move(text));
        rows_.back().why_not = view_.translator.Say(why_not);
    }
    // Adds a row that opens something instead of changing the cluster.
    void AddOpening(const MsgId& label, Intent intent, std::string command = {}) {
        Push(label, {}, std::move(intent), std::move(command));
    }
    // Puts a separator before the next row.
    MenuRows& Line() {
        line_ = true;
        return *this;
    }
    [[nodiscard]] std::vector<MenuRow> Take() { return std::move(rows_); }

  private:
    void Push(const MsgId& label, const Placeholders& gaps, Intent does, std::string command) {
        rows_.push_back({view_.translator.Say(label, gaps),
                         std::move(does),
                         std::move(command),
                         {},
                         std::exchange(line_, false)});
    }

    const View& view_;
    std::vector<MenuRow> rows_{};
    bool line_ = false;
};

constexpr MsgId kNobodyLeads{_("nobody leads now")};
constexpr MsgId kHandsOver{_("the leader hands over now")};
constexpr MsgId kIsDown{_("it is down")};
constexpr MsgId kIsPaused{_("it is paused")};
constexpr MsgId kIsCut{_("it is cut")};
constexpr MsgId kNothingHeld{_("nothing is held")};
constexpr MsgId kRelease{_("Release everything that is held")};
constexpr MsgId kHealAll{_("Mend all links")};

MsgId Unless(bool possible, const MsgId& why_not) {
    return possible ? MsgId() : why_not;
}

// Short reasons why a leader rejects a membership change; empty if it accepts.
constexpr MsgId kNoChange{_("nothing would change")};
MsgId WordsOf(raft::ChangeVerdict verdict) {
    switch (verdict) {
        case raft::ChangeVerdict::kAccepted:
            return MsgId();
        case raft::ChangeVerdict::kNotLeader:
            return kNobodyLeads;
        case raft::ChangeVerdict::kTransferring:
            return kHandsOver;
        case raft::ChangeVerdict::kInProgress:
            return _("another change is under way");
        case raft::ChangeVerdict::kNoOwnCommit:
            return _("the leader has committed nothing of its term yet");
        case raft::ChangeVerdict::kAlreadyVoter:
        case raft::ChangeVerdict::kAlreadyLearner:
        case raft::ChangeVerdict::kNotAMember:
        case raft::ChangeVerdict::kNotALearner:
            return kNoChange;
        case raft::ChangeVerdict::kLastVoter:
            return _("nobody would be left to vote");
        case raft::ChangeVerdict::kSameVoters:
            return kNoChange;
    }
    RAFT_CHECK(false);
}

// Returns why the server is not running; empty if it is.
MsgId WhyIdle(const sim::Server& server) {
    return !server.up() ? kIsDown : Unless(!server.paused(), kIsPaused);
}

// Returns why no leader can take a request; empty if one can.
MsgId WhyNoLeader(const sim::Cluster& cluster) {
    const auto leads = cluster.leader();
    if (!leads) return kNobodyLeads;
    return Unless(!cluster.server(*leads).paused(), _("the leader is paused"));
}

MsgId WhyNoChange(const sim::Cluster& cluster, const raft::MembershipChange& change) {
    const MsgId nobody = WhyNoLeader(cluster);
    if (!nobody.empty()) return nobody;
    const auto verdict = cluster.server(*cluster.leader()).node().JudgeChange(change);
    if (verdict != raft::ChangeVerdict::kAccepted) {
        return WordsOf(verdict);
    }
    // A future voter must be running in order to catch up.
    const bool votes =
        change.kind == raft::ChangeKind::kAdd || change.kind == raft::ChangeKind::kPromote;
    return votes && cluster.Has(change.server) ? WhyIdle(cluster.server(change.server)) : MsgId();
}

MsgId WhyNoHandOver(const sim::Cluster& cluster, const sim::Server& to) {
    const MsgId nobody = WhyNoLeader(cluster);
    if (!nobody.empty()) return nobody;
    const auto reason = cluster.server(*cluster.leader()).node().JudgeTransfer(to.id());
    return reason == raft::TransferReason::kStarted ? WhyIdle(to) : kHandsOver;
}

// Adds the rows for leadership transfer and membership changes of `server`.
void AddMembership(const sim::Cluster& cluster, const sim::Server& server, MenuRows& menu) {
    using Kind = raft::ChangeKind;
    const NodeId id = server.id();
    const auto leads = cluster.leader();
    const raft::Node* leader = leads ? &cluster.server(*leads).node() : nullptr;
    const auto add = [&](Kind kind, const MsgId& label) {
        const raft::MembershipChange change{kind, id, {}};
        menu.Add(label, sim::ChangeMembers{change}, WhyNoChange(cluster, change));
    };
    constexpr MsgId kRemove{_("Remove it from the members")};
    const auto& members = (leader != nullptr ? *leader : server.node()).configuration();
    menu.Line();
    if (members.IsVoter(id)) {
        if (leads != id) {
            menu.Add(_("Hand leadership over to it"), sim::TransferLeadershipCommand{id},
                     WhyNoHandOver(cluster, server));
        }
        add(Kind::kDemote, _("Make it a learner"));
        add(Kind::kRemove, kRemove);
    } else if (members.IsLearner(id)) {
        add(Kind::kPromote, _("Make it a voter"));
        add(Kind::kRemove, kRemove);
    } else {
        add(Kind::kAdd, _("Add it to the members"));
    }
}

void AddEditing(const sim::Server& server, MenuRows& menu) {
    menu.AddOpening(_("Edit its disk…"), EditDisk{raft::Number(server.id()) - 1},
                    "edit " + raft::PrintServer(server.id()));
}

// Returns the number of cut one-way links to and from server `id`.
std::ptrdiff_t CutsOf(const sim::Cluster& cluster, NodeId id) {
    const auto cuts = cluster.network().cuts();
    return std::count_if(cuts.begin(), cuts.end(),
                         [&](const auto& one) { return one.from == id || one.to == id; });
}

void AddIsolation(const sim::Cluster& cluster, NodeId id, const MsgId& label, MenuRows& menu) {
    const bool whole = CutsOf(cluster, id) < 2 * (std::ssize(cluster.servers()) - 1);
    menu.Add(label, sim::Isolate{id}, Unless(whole, _("it is isolated")));
}

// Adds the rows that inject and remove faults, and those for manually driven stages.
void AddFaults(const sim::Cluster& cluster, const sim::Server& server, MenuRows& menu) {
    const NodeId id = server.id();
    AddIsolation(cluster, id, _("Isolate it"), menu.Line());
    menu.Add(kHealAll, sim::Heal{}, Unless(CutsOf(cluster, id) > 0, _("no link of it is cut")));
    constexpr sim::Range kSlow{50 * sim::kMillisecond, 50 * sim::kMillisecond};
    menu.Line();
    if (server.fsync() == kSlow) {
        menu.Add(_("Disk as it should be"), sim::SetServerFsync{id, cluster.options().fsync});
    } else {
        menu.Add(_("Slow disk: 50 ms a write"), sim::SetServerFsync{id, kSlow});
    }
    if (server.clock().rate() == sim::kRatioOne) {
        menu.Add(_("Fast clock: 1.5 times"), sim::SetClockRate{id, sim::kRatioOne * 3 / 2});
    } else {
        menu.Add(_("Clock as it should be"), sim::SetClockRate{id});
    }
    const sim::ClusterOptions& options = cluster.options();
    if (options.clock == sim::DriveMode::kManual) {
        menu.Line().Add(_("Tick its clock"), sim::TickServer{id});
    }
    if (options.persist == sim::DriveMode::kManual) {
        menu.Line().Add(_("Finish its writes"), sim::PersistNow{id},
                        Unless(server.disk().outstanding(), _("it writes nothing")));
    }
    if (options.apply == sim::DriveMode::kManual) {
        const bool waits = server.apply_until() > server.machine().last_applied();
        menu.Line().Add(_("Apply one entry"), sim::ApplyNow{id},
                        waits ? WhyIdle(server) : _("nothing is to be applied"));
    }
    menu.Line().Add(_("Crash before it writes to disk"), sim::Crash{id, sim::Stage::kPersist});
    menu.Add(_("Crash before it sends"), sim::Crash{id, sim::Stage::kSend});
}

void AddServer(const sim::Cluster& cluster, const sim::Server& server, MenuRows& menu) {
    const NodeId id = server.id();
    const raft::Node& node = server.node();
    if (!server.up()) {
        menu.Add(_("Restart"), sim::Restart{id});
        menu.Add(_("Lose its disk"), sim::Wipe{id});
        AddEditing(server, menu);
        return AddMembership(cluster, server, menu);
    }
    const bool leads = node.leading() != nullptr;
    menu.Add(_("Crash"), sim::Crash{id});
    if (server.paused()) {
        menu.Add(_("Resume"), sim::Resume{id});
        AddEditing(server, menu);
    } else {
        menu.Add(_("Pause"), sim::Pause{id});
    }
    menu.Add(_("Let its election timer fire"), sim::FireTimeout{id},
             leads                         ? _("a leader has no election timer")
             : !node.election_timer_runs() ? _("it does not vote")
                                           : WhyIdle(server));
    menu.Add(_("Send heartbeats now"), sim::SendHeartbeats{id},
             leads ? WhyIdle(server) : _("only a leader sends them"));
    sim::ClientCommand put = NextPut(cluster);
    const std::string asked = sim::PrintOperation(put.operation);
    put.to = id;
    const std::string key = put.operation.key;
    menu.Line().Add(_("Ask it to {command}"), {{"command", asked}}, std::move(put));
    menu.Add(_("Ask it for {key}"), {{"key", key}}, sim::GetValue{.key = key, .from = id});
    const raft::Index applied = std::min(server.machine().last_applied(), node.last_applied());
    const bool applies = std::min(applied, node.commit_index()) > node.log().base().index;
    menu.Add(_("Take a snapshot"), sim::TakeSnapshot{id},
             applies ? WhyIdle(server) : _("it has applied nothing new"));
    AddMembership(cluster, server, menu);
    AddFaults(cluster, server, menu);
}

void AddMessage(const sim::Cluster& cluster, const sim::InFlightMessage& flight, MenuRows& menu) {
    const raft::Message& message = flight.message;
    const sim::MessageSelector which{.id = flight.id};
    const bool cut = cluster.network().IsCut(message.from, message.to);
    const bool down = !cluster.Has(message.to) || !cluster.server(message.to).up();
    menu.Add(_("Deliver now"), sim::Deliver{which},
             cut ? _("its link is cut") : Unless(!down, _("its receiver is down")));
    menu.Add(_("Drop"), sim::Drop{which});
    menu.Add(_("Duplicate"), sim::Duplicate{which});
    menu.Add(_("Delay by 20 ms"), sim::Delay{which, 20 * sim::kMillisecond},
             Unless(flight.due().has_value(), _("it waits already")));
    if (flight.held) {
        menu.Line().Add(kRelease, sim::Release{});
    } else {
        menu.Line().Add(_("Hold all such messages here"),
                        sim::Hold{{raft::TypeOf(message), message.from, message.to}});
    }
}

void AddLink(const View& view, NodeId a, NodeId b, MenuRows& menu) {
    const sim::Network& network = view.cluster.network();
    const Placeholders there{{"from", view.translator.Server(a)},
                             {"to", view.translator.Server(b)}};
    const Placeholders back{{"from", view.translator.Server(b)}, {"to", view.translator.Server(a)}};
    const bool ab = network.IsCut(a, b);
    const bool ba = network.IsCut(b, a);
    constexpr MsgId kCutOnly{_("Cut only {from} → {to}")};
    constexpr MsgId kHold{_("Hold {from} → {to}")};
    menu.Add(_("Cut"), sim::Cut{a, b}, Unless(!ab || !ba, kIsCut));
    menu.Add(_("Mend"), sim::Heal{sim::Cut{a, b}}, Unless(ab || ba, _("it is whole")));
    menu.Add(kCutOnly, there, sim::Cut{a, b, true}, Unless(!ab, kIsCut));
    menu.Add(kCutOnly, back, sim::Cut{b, a, true}, Unless(!ba, kIsCut));
    menu.Line().Add(_("Lose 30% here"), sim::SetLinkLoss{a, b, sim::kRatioOne * 3 / 10});
    menu.Add(_("Slow: 40 to 80 ms"),
             sim::SetLinkLatency{a, b, {40 * sim::kMillisecond, 80 * sim::kMillisecond}});
    menu.Line();
    const auto hold = [&](const Placeholders& way, const raft::sim::MessageFilter& which) {
        const auto& holds = network.holds();
        const bool held = std::find(holds.begin(), holds.end(), which) != holds.end();
        menu.Add(kHold, way, sim::Hold{which}, Unless(!held, _("it is held")));
    };
    hold(there, {.from = a, .to = b});
    hold(back, {.from = b, .to = a});
    menu.Add(kRelease, sim::Release{}, Unless(!network.holds().empty(), kNothingHeld));
}

void AddCluster(const sim::Cluster& cluster, MenuRows& menu) {
    const sim::ClientCommand put = NextPut(cluster);
    menu.Add(_("A client asks to {command}"), {{"command", sim::PrintOperation(put.operation)}},
             put);
    if (cluster.load().per_second == 0) {
        menu.Add(_("A stream of 20 commands a second"), sim::Load{20});
    } else {
        menu.Add(_("End the stream of commands"), sim::Load{0});
    }
    menu.Line();
    constexpr MsgId kIsolate{_("Isolate the leader")};
    if (const auto leader = cluster.leader()) {
        menu.Add(_("Crash the leader"), sim::Crash{*leader});
        AddIsolation(cluster, *leader, kIsolate, menu);
    } else {
        menu.Add(_("Crash the leader"), sim::Crash{}, kNobodyLeads);
        menu.Add(kIsolate, sim::Isolate{}, kNobodyLeads);
    }
    const sim::Network& network = cluster.network();
    menu.Add(kHealAll, sim::Heal{}, Unless(!network.cuts().empty(), _("no link is cut")));
    menu.Add(kRelease, sim::Release{}, Unless(!network.holds().empty(), kNothingHeld));
    const NodeId next{static_cast<std::uint32_t>(cluster.servers().size()) + 1};
    if (raft::Number(next) > sim::kServersMax) return;
    const raft::MembershipChange add{raft::ChangeKind::kAdd, next, {}};
    menu.Line().Add(_("Add a new server"), sim::ChangeMembers{add}, WhyNoChange(cluster, add));
}

// Returns the title and rows. There are no rows if `target` no longer exists.
std::pair<std::string, std::vector<MenuRow>> MenuOf(const View& view, const Target& target) {
    const sim::Cluster& cluster = view.cluster;
    const Translator& translator = view.translator;
    std::string title;
    MenuRows menu(view);
    if (target.kind == TargetKind::kEvent) {
        title = view.Say(_("This event"));
        menu.AddOpening(_("Why did it happen?"), AskWhy{target.first});
        menu.AddOpening(_("Go to this moment", "an event"), GoToEvent{target.first});
        menu.AddOpening(_("Look inside"), Select{target});
    } else if (const auto* server = ServerAt(cluster, target)) {
        title =
            translator.Server(server->id()) + " · " + RoleTitle(DisplayRoleOf(*server), translator);
        AddServer(cluster, *server, menu);
    } else if (const auto* flight = FlightAt(cluster, target)) {
        title =
            "#" + std::to_string(flight->id) + " · " + raft::NameOf(raft::TypeOf(flight->message));
        AddMessage(cluster, *flight, menu);
    } else if (target.kind == TargetKind::kLink && cluster.Has(NodeAt(target.first)) &&
               cluster.Has(NodeAt(target.second))) {
        const NodeId a = NodeAt(target.first);
        const NodeId b = NodeAt(target.second);
        title = translator.Say(_("Link {a} – {b}"),
                               {{"a", translator.Server(a)}, {"b", translator.Server(b)}});
        AddLink(view, a, b, menu);
    } else if (target.kind == TargetKind::kRing) {
        title = translator.Say(_("The cluster"));
        AddCluster(cluster, menu);
    }
    return {std::move(title), menu.Take()};
}

// ---- Drawing and input ----

constexpr const char* kMenuId = "###menu";
constexpr float kMenuRow = 28;

// Replaces ImGui::Separator, whose height differs between releases of Dear ImGui 1.92.
void DrawMenuSeparator(const View& view) {
    const Vec2 corner = FromImgui(ImGui::GetCursorScreenPos());
    const Vec2 size{ImGui::GetContentRegionAvail().x, 1};
    WindowCanvas(view).FillRect({corner, corner + size}, 0, view.theme.border);
    ImGui::Dummy({0, 0});
}

struct MenuState {
    std::size_t chosen = 0;  // The row selected with the arrow keys, from 1; 0 for none.
};

// Returns the text at a row's right end: its command, or why it is disabled.
std::pair<const std::string&, TextStyle> AsideOf(const Theme& theme, const MenuRow& row) {
    const TextStyle style{theme.ink_soft, theme.type.tiny,
                          row.why_not.empty() ? FontKind::kMono : FontKind::kRegular};
    return {row.why_not.empty() ? row.command : row.why_not, style};
}

// Returns the width that the rows need, limited to the screen.
float MenuWidthOf(const View& view, const std::vector<MenuRow>& rows) {
    const Theme& theme = view.theme;
    ImguiCanvas canvas = WindowCanvas(view);
    float width = 170 * theme.scale;
    for (const MenuRow& row : rows) {
        const float label =
            canvas.MeasureText(row.label, {theme.ink, theme.type.small, FontKind::kSemiBold}).x;
        const auto [text, style] = AsideOf(theme, row);
        width = std::max(width, label + canvas.MeasureText(text, style).x + 2 * theme.space.small +
                                    theme.space.huge);
    }
    return std::min(width, ImGui::GetIO().DisplaySize.x - 4 * theme.space.large);
}

// Returns true if the row was activated by a click or Enter.
bool DrawMenuRow(const View& view, const MenuRow& row, bool chosen, float width) {
    const Theme& theme = view.theme;
    ImguiCanvas canvas = WindowCanvas(view);
    const bool enabled = row.why_not.empty();
    if (row.line_before) DrawMenuSeparator(view);
    const Vec2 corner = FromImgui(ImGui::GetCursorScreenPos());
    const Rect box{corner, corner + Vec2{width, kMenuRow * theme.scale}};
    const bool clicked = ImGui::InvisibleButton(row.label.c_str(), {width, box.height()});
    if (chosen && !ImGui::IsItemVisible()) ImGui::SetScrollHereY();
    if ((ImGui::IsItemHovered() && enabled) || chosen) {
        canvas.FillRect(box, theme.radius_small, theme.hovered);
    }
    const float y = box.center().y;
    const TextStyle label{enabled ? theme.ink : theme.ink_soft, theme.type.small,
                          enabled ? FontKind::kSemiBold : FontKind::kRegular};
    const float named = canvas.MeasureText(row.label, label).x;
    const float room = width - 2 * theme.space.small;
    DrawEllipsized(canvas, {box.min.x + theme.space.small, y}, row.label, label, room);
    const auto [text, style] = AsideOf(theme, row);
    const std::string shown =
        Ellipsize(canvas, text, style, std::max(room - named - theme.space.medium, 0.0F));
    canvas.Text({box.max.x - theme.space.small - canvas.MeasureText(shown, style).x, y}, shown,
                style);
    return enabled && (clicked || (chosen && ImGui::IsKeyPressed(ImGuiKey_Enter, false)));
}

// Moves the selection to the next or previous enabled row.
void HandleMenuArrows(std::size_t& chosen, const std::vector<MenuRow>& rows) {
    const bool down = ImGui::IsKeyPressed(ImGuiKey_DownArrow);
    if (!down && !ImGui::IsKeyPressed(ImGuiKey_UpArrow)) return;
    const std::size_t count = rows.size();
    for (std::size_t tried = 0; tried < count; ++tried) {
        if (down) {
            chosen = chosen % count + 1;
        } else {
            chosen = chosen <= 1 ? count : chosen - 1;
        }
        if (rows[chosen - 1].why_not.empty()) return;
    }
}

// Slider steps, from a perfect network to a barely working one.
constexpr std::array<sim::PartsPerMillion, 9> kLosses{0,
                                                      sim::kRatioOne / 100,
                                                      sim::kRatioOne / 50,
                                                      sim::kRatioOne / 20,
                                                      sim::kRatioOne / 10,
                                                      sim::kRatioOne / 5,
                                                      sim::kRatioOne * 3 / 10,
                                                      sim::kRatioOne / 2,
                                                      sim::kRatioOne * 3 / 4};
constexpr std::array<sim::Range, 8> kLatencies{{{1'000, 2'000},
                                                {2'000, 6'000},
                                                {5'000, 15'000},
                                                {10'000, 30'000},
                                                {20'000, 60'000},
                                                {50'000, 150'000},
                                                {100'000, 300'000},
                                                {250'000, 750'000}}};

struct SliderState {
    std::optional<std::size_t> wish{};  // The step under the knob while dragging.
};

// Draws a labeled slider over `steps`. Returns the chosen index when it is released.
template <class Steps, class Print>
std::optional<std::size_t> DrawSteps(const View& view, const MsgId& name, const Steps& steps,
                                     std::size_t now, float width, const Print& print,
                                     SliderState& state) {
    const Theme& theme = view.theme;
    ImguiCanvas canvas = WindowCanvas(view);
    const Vec2 corner = FromImgui(ImGui::GetCursorScreenPos());
    const Rect box{corner, corner + Vec2{width, kMenuRow * theme.scale}};
    const float y = box.center().y;
    const float named = width * 0.42F;
    DrawEllipsized(canvas, {box.min.x + theme.space.small, y}, view.Say(name),
                   {theme.ink, theme.type.small, FontKind::kSemiBold}, named - theme.space.medium);
    const float most = static_cast<float>(steps.size() - 1);
    const std::size_t shown = state.wish.value_or(now);
    const std::string text = print(steps[shown]);
    const TextStyle mono{theme.ink_soft, theme.type.tiny, FontKind::kMono};
    canvas.Text({box.max.x - theme.space.small - canvas.MeasureText(text, mono).x, y}, text, mono);
    const Rect line{{box.min.x + named, box.min.y}, {box.max.x - width * 0.28F, box.max.y}};
    const auto share = Slider(view, ("###" + std::string(name.english())).c_str(), line,
                              static_cast<float>(shown) / most);
    if (share) state.wish = static_cast<std::size_t>(std::lround(*share * most));
    ImGui::SetCursorScreenPos(ToImgui(corner));
    ImGui::Dummy({width, box.height()});
    if (share || !state.wish) return std::nullopt;
    return std::exchange(state.wish, std::nullopt);
}

void DrawNetworkSliders(const View& view, float width) {
    struct Sliders {
        SliderState loss{};
        SliderState latency{};
    };
    auto& state = view.ViewState<Sliders>();
    const sim::ClusterOptions& options = view.cluster.options();
    DrawMenuSeparator(view);
    const auto loss = std::lower_bound(kLosses.begin(), kLosses.end() - 1, options.loss);
    if (const auto chosen = DrawSteps(
            view, _("Messages lost"), kLosses, static_cast<std::size_t>(loss - kLosses.begin()),
            width, [](sim::PartsPerMillion share) { return sim::PrintPercent(share); },
            state.loss)) {
        view.Do(sim::SetOption{.name = sim::OptionName::kLoss, .share = kLosses.at(*chosen)});
    }
    const auto slower = [](const sim::Range& step, const sim::Range& now) {
        return step.low + step.high < now.low + now.high;
    };
    const auto latency =
        std::lower_bound(kLatencies.begin(), kLatencies.end() - 1, options.latency, slower);
    if (const auto chosen = DrawSteps(
            view, _("Time on the way"), kLatencies,
            static_cast<std::size_t>(latency - kLatencies.begin()), width,
            [](const sim::Range& range) { return sim::PrintRange(range); }, state.latency)) {
        view.Do(sim::SetOption{.name = sim::OptionName::kLatency, .range = kLatencies.at(*chosen)});
    }
}

void DrawMenuTitle(const View& view, const std::string& title, float width) {
    const Theme& theme = view.theme;
    const Vec2 corner = FromImgui(ImGui::GetCursorScreenPos());
    ImguiCanvas canvas = WindowCanvas(view);
    DrawEllipsized(canvas, corner + Vec2{theme.space.small, theme.type.small / 2}, title,
                   {theme.ink_soft, theme.type.tiny, FontKind::kSemiBold}, width);
    ImGui::Dummy({width, theme.type.small + theme.space.tight});
}

void DrawMenuRows(const View& view, const std::string& title, const std::vector<MenuRow>& rows) {
    std::size_t& chosen = view.ViewState<MenuState>().chosen;
    if (ImGui::IsWindowAppearing()) chosen = 0;
    const float width = MenuWidthOf(view, rows);
    DrawMenuTitle(view, title, width);
    HandleMenuArrows(chosen, rows);
    for (std::size_t i = 0; i < rows.size(); ++i) {
        if (!DrawMenuRow(view, rows[i], chosen == i + 1, width)) continue;
        view.PostIntent(rows[i].does);
        ImGui::CloseCurrentPopup();
    }
    if (view.ui.menu_target.kind == TargetKind::kRing && !view.InLesson()) {
        DrawNetworkSliders(view, width);
    }
    // A lesson's task can end while the menu is open.
    if (EscapePressed() || (view.InLesson() && !view.ReaderActs())) ImGui::CloseCurrentPopup();
}

// ---- In a lesson ----

// Returns whether both commands are of the same kind. Adding and removing a member differ.
bool IsLike(const sim::Command& one, const sim::Command& other) {
    if (&one.type() != &other.type()) return false;
    const auto* const members = one.As<sim::ChangeMembers>();
    return members == nullptr ||
           members->change.kind == other.As<sim::ChangeMembers>()->change.kind;
}

// Returns whether a lesson offers `row`: a few basic faults, and the commands that its task needs.
bool IsForLesson(const MenuRow& row, const Narration& narration) {
    const auto* const command = std::get_if<sim::Command>(&row.does);
    if (!row.why_not.empty() || command == nullptr) return false;
    if (const auto* const crash = command->As<sim::Crash>()) return !crash->at;
    if (const auto* const cut = command->As<sim::Cut>()) return !cut->one_way;
    if (command
            ->Is<sim::Restart, sim::Resume, sim::FireTimeout, sim::Heal, sim::Drop, sim::Deliver>())
        return true;
    if (narration.in_sandbox) return command->Is<sim::Isolate, sim::ClientCommand, sim::GetValue>();
    return std::ranges::any_of(narration.way,
                               [&](const sim::Command& one) { return IsLike(one, *command); });
}

// Returns the label used in lessons; empty to keep the normal label.
raft::LocalizedText InLessonsWords(const sim::Command& command) {
    if (command.Is<sim::Crash>()) return _("Crash it: switch it off");
    if (command.Is<sim::FireTimeout>()) return _("Let its time run out");
    if (command.Is<sim::Isolate>()) return _("Cut it off");
    const auto* const put = command.As<sim::ClientCommand>();
    if (put == nullptr) return {};
    return raft::FormatText(_("Ask it to write {key} = {value}"),
                            {{"key", put->operation.key}, {"value", put->operation.value}});
}

std::pair<std::string, std::vector<MenuRow>> LessonMenuOf(const View& view, const Target& target) {
    auto menu = MenuOf(view, target);
    std::erase_if(menu.second,
                  [&](const MenuRow& row) { return !IsForLesson(row, view.app_state.narration); });
    for (MenuRow& row : menu.second) {
        const raft::LocalizedText words = InLessonsWords(std::get<sim::Command>(row.does));
        if (!words.empty()) row.label = view.translator.Say(words);
        row.command.clear();
        row.line_before = false;
    }
    return menu;
}

// Places the menu as close to `at` as possible within the illustration, so the task stays visible.
Rect LessonMenuBox(const View& view, const std::vector<MenuRow>& rows, Vec2 at) {
    const Theme& theme = view.theme;
    const Rect& picture = view.ViewState<LessonLayout>().picture;
    const float each = kMenuRow * theme.scale + theme.space.hair;
    const Vec2 size = FromImgui(ImGui::GetStyle().WindowPadding) * 2 +
                      Vec2{MenuWidthOf(view, rows), theme.type.small + theme.space.tight +
                                                        each * static_cast<float>(rows.size())};
    at = {std::max(std::min(at.x, picture.max.x - size.x), 0.0F),
          std::max(std::min(at.y, picture.max.y - size.y), 0.0F)};
    return {at, at + size};
}

// Returns the server that a client request is addressed to; nullopt for other commands.
std::optional<NodeId> AskedBy(const sim::Command& command) {
    if (const auto* const put = command.As<sim::ClientCommand>()) return put->to;
    const auto* const get = command.As<sim::GetValue>();
    return get != nullptr ? get->from : std::nullopt;
}

// The menu, and the row in it, that a student would use to issue a command.
struct ShownMenu {
    Vec2 at{};
    std::string title{};
    std::vector<MenuRow> rows{};
    std::size_t row = 0;
};

ShownMenu MenuWith(const View& view, const sim::Command& command) {
    const LessonLayout& places = view.ViewState<LessonLayout>();
    for (Slot a = 0; a < places.servers.size(); ++a) {
        for (Slot b = a; b < places.servers.size(); ++b) {
            auto [title, rows] = LessonMenuOf(
                view, a == b ? Target{TargetKind::kServer, a, 0} : Target{TargetKind::kLink, a, b});
            for (std::size_t row = 0; row < rows.size(); ++row) {
                const auto& does = std::get<sim::Command>(rows[row].does);
                // The lesson's script may write a different value than the menu would.
                const bool asks =
                    IsLike(does, command) && AskedBy(does) && AskedBy(does) == AskedBy(command);
                if (!asks && does != command) continue;
                if (command.Is<sim::ClientCommand>())
                    rows[row].label = view.translator.Say(InLessonsWords(command));
                return {Lerp(places.servers[a], places.servers[b], 0.5F), title, rows, row};
            }
        }
    }
    return {
        places.picture.center(), view.Say(_("type a command")), {{.label = sim::Print(command)}}};
}

void DrawPointer(const View& view, Vec2 tip, bool presses) {
    const Theme& theme = view.theme;
    ImguiCanvas canvas(*ImGui::GetForegroundDrawList(), view.fonts);
    const float s = theme.scale;
    if (presses) canvas.Disc(tip, 16 * s, theme.accent.WithAlpha(0.35F));
    const std::array corners{tip, tip + Vec2{21, 19} * s, tip + Vec2{0, 28} * s, tip};
    canvas.Polygon(std::span(corners).first(3), theme.ink);
    canvas.Polyline(corners, {theme.panel, theme.line});
}

}  // namespace

void DrawMenu(const View& view) {
    UiState& ui = view.ui;
    if (ui.menu_target.kind == TargetKind::kNone) return;
    const Theme& theme = view.theme;
    const auto [title, rows] = (view.InLesson() ? LessonMenuOf : MenuOf)(view, ui.menu_target);
    if (!ui.menu_shown) {
        if (rows.empty()) return;
        ImGui::OpenPopup(kMenuId);
        ImGui::SetNextWindowPos(
            ToImgui(view.InLesson() ? LessonMenuBox(view, rows, ui.menu_at).min : ui.menu_at));
        ui.menu_shown = true;
    }
    // Scroll if the menu is taller than the screen.
    const ImVec2 screen = ImGui::GetIO().DisplaySize;
    ImGui::SetNextWindowSizeConstraints({0, 0}, {FLT_MAX, screen.y - 2 * theme.space.large});
    ImGui::PushStyleVar(ImGuiStyleVar_ItemSpacing, {0, theme.space.hair});
    if (ImGui::BeginPopup(kMenuId)) {
        DrawMenuRows(view, title, rows);
        ImGui::EndPopup();
    }
    ImGui::PopStyleVar();
    // Keep the menu marked as shown in the frame of its Escape, so that the key closes nothing
    // else.
    if (!ImGui::IsPopupOpen(kMenuId) && !EscapePressed()) {
        ui.menu_target = {};
        ui.menu_shown = false;
    }
}

void DrawShownStep(const View& view) {
    const Theme& theme = view.theme;
    const Narration& narration = view.app_state.narration;
    const auto& [command, share] = *narration.shown;
    if (!IsAction(command)) return;
    const LessonLayout& places = view.ViewState<LessonLayout>();
    // The pointer arrives, clicks, moves to the row and clicks again, at these fractions of the
    // time.
    constexpr float kThere = 0.3F;
    constexpr float kOpen = 0.4F;
    constexpr float kOnRow = 0.7F;
    constexpr float kClick = 0.88F;
    const auto moved = [&](Vec2 from, Vec2 to, float part) {
        return Lerp(from, to, view.ui.reduced_motion ? 1 : std::min(part, 1.0F));
    };
    const Vec2 rest{places.picture.center().x, places.picture.max.y};
    for (std::size_t i = 0; i < places.choices.size(); ++i) {
        if (narration.choices[i].sets != command) continue;
        return DrawPointer(view, moved(rest, places.choices[i], share / kOnRow), share > kClick);
    }
    const ShownMenu menu = MenuWith(view, command);
    if (share < kOpen)
        return DrawPointer(view, moved(rest, menu.at, share / kThere), share > kThere);
    ImGui::SetNextWindowPos(ToImgui(LessonMenuBox(view, menu.rows, menu.at).min));
    ImGui::PushStyleVar(ImGuiStyleVar_ItemSpacing, {0, theme.space.hair});
    ImGui::BeginTooltip();  // Looks like a menu but takes no input.
    const float width = MenuWidthOf(view, menu.rows);
    DrawMenuTitle(view, menu.title, width);
    Vec2 row{};
    for (std::size_t i = 0; i < menu.rows.size(); ++i) {
        DrawMenuRow(view, menu.rows[i], i == menu.row && share > kOnRow, width);
        if (i == menu.row)
            row = FromImgui(ImGui::GetItemRectMax()) - Vec2{kMenuRow, kMenuRow / 2} * theme.scale;
    }
    ImGui::EndTooltip();
    ImGui::PopStyleVar();
    DrawPointer(view, moved(menu.at, row, (share - kOpen) / (kOnRow - kOpen)), share > kClick);
}

}  // namespace render::views
