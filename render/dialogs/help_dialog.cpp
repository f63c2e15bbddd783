// The list of shortcuts and mouse gestures, and the legend.
#include <algorithm>
#include <array>
#include <functional>
#include <string>
#include <vector>

#include "render/actions/actions.h"
#include "render/dialogs/dialogs.h"
#include "render/picture/parts/cluster_display.h"
#include "render/picture/parts/symbols.h"
#include "render/picture/parts/tally.h"
#include "render/state/form.h"
#include "render/state/html_state.h"

namespace render::views {

// ---- The help dialog: the shortcuts by group, then mouse gestures ----

namespace {

struct HelpSection {
    MsgId heading{};
    std::vector<std::vector<TableCell>> rows{};  // A key or a gesture, and what it does.
};

struct Gesture {
    MsgId label;
    MsgId description;
};
constexpr auto kGestures = std::to_array<Gesture>({
    {_("Click"), _("Open the menu of a server, link or message")},
    {_("Drag across links"), _("Cut the links")},
    {_("Drag a server"), _("Move it, or change its partition")},
    {_("Drag a message"), _("Pull it off its link to drop it")},
    {_("Drag the timeline"), _("Move through time")},
    {_("Drag a border"), _("Resize the panel")},
});

// Lists the actions that have a shortcut. The palette lists all of them.
std::vector<HelpSection> HelpSections(const View& view) {
    std::vector<HelpSection> sections;
    const auto add = [&](const FormText& label, const FormText& description) {
        sections.back().rows.push_back({{label}, {description}});
    };
    const ActionSpec* previous_spec = nullptr;
    for (const ActionSpec& spec : Actions()) {
        const std::string shortcut = ShortcutLabel(spec, view.ui);
        if (shortcut.empty()) continue;
        if (previous_spec == nullptr || previous_spec->group != spec.group) {
            sections.push_back({NameOf(spec.group)});
            if (spec.group == ActionGroup::kCluster) add(_("1 … 9"), _("Select a server"));
        }
        previous_spec = &spec;
        add(shortcut, spec.title);
        if (spec.id == Action::kAllSlides) add(_("12 Enter"), _("Go to slide 12"));
    }
    add(_("Tab"), _("Next control, server, entry or term"));
    add(_("Enter"), _("Use the outlined item"));
    add(_("Esc"), _("Close, leave or deselect"));
    sections.push_back({_("Mouse")});
    for (const Gesture& gesture : kGestures) add(gesture.label, gesture.description);
    return sections;
}

void DescribeHelp(Form& form) {
    const std::vector<HelpSection> sections = HelpSections(form.view);
    form.Split({0, 0});
    for (std::size_t i = 0; i < sections.size(); ++i) {
        if (i == sections.size() / 2) form.NextPart();
        form.Heading(sections[i].heading);
        form.Table({}, sections[i].rows);
    }
    form.EndSplit();
}

// ---- The legend ----

struct LegendRow {
    // Draws an example around a point. Empty if the text describes the mark.
    using Example = std::function<void(Canvas&, Vec2)>;

    LegendMark mark;
    MsgId text;
    Example example{};
};

constexpr float kExampleSize = 22;
constexpr Vec2 kExampleBox{92, 34};

std::vector<LegendRow> MessageRows(const View& view) {
    using enum LegendMark;
    using Type = raft::MessageType;
    const auto message = [&](const MessageSymbol& symbol, MessagePlacement placement = {}) {
        return [&theme = view.theme, symbol, placement](Canvas& canvas, Vec2 at) mutable {
            placement.center = at;
            placement.size = kExampleSize * theme.scale;
            placement.direction = {1, 0};
            const float room = kExampleBox.x * theme.scale;
            FitLabel(canvas, symbol, theme.font_size.tiny, room, room, placement);
            DrawMessage(canvas, theme, symbol, placement);
        };
    };
    const raft::Term term = ColorTermOf(view, std::max<raft::Term>(view.cluster.highest_term(), 1));
    const MessageSymbol vote{.type = Type::kRequestVote, .term = term, .candidate = "S1"};
    const MessageSymbol plain{.term = term};
    const MessageSymbol entries{.term = term, .labels = {MessageLabel{"x=1"}}};
    return {
        {kVoteRequest, _("RequestVote, with its candidate"), message(vote)},
        {kPreVote, _("PreVote, with its candidate"),
         message({.type = Type::kPreVote, .term = term, .candidate = "S1"})},
        {kEntries, _("AppendEntries, with its command or its number of entries"), message(entries)},
        {kHeartbeat, _("Heartbeat"), message({.term = term, .is_routine = true})},
        {kSnapshot, _("InstallSnapshot, with its snapshot"),
         message({.type = Type::kInstallSnapshot,
                  .term = term,
                  .labels = {MessageLabel{view.Say(_("snapshot"))}}})},
        {kReadIndex, _("ReadIndex: a follower asks what it must apply before a read"),
         message({Type::kReadIndex, term})},
        {kTimeoutNow, _("TimeoutNow: a leadership transfer"), message({Type::kTimeoutNow, term})},
        {kYes, _("A reply that says yes. A small one answers a heartbeat."),
         message({Type::kAppendEntriesReply, term})},
        {kNo, _("A reply that says no"),
         message({.type = Type::kAppendEntriesReply, .term = term, .is_success = false})},
        {kClientMessage, _("A client's request. The reply is solid."),
         message({.client_type = raft::sim::ClientMessageType::kRequest})},
        {kLostMessage, _("A lost message"), message(plain, {.fade_fraction = 0.4F, .lost = true})},
        {kHeldMessage, _("A held message"), message(plain, {.held = true})},
        {kMessageCount, _("Several messages in one place form a stack, or show their number."),
         message(plain, {.count = 3})}};
}

std::vector<LegendRow> ServerRows(const Theme& theme) {
    using enum LegendMark;
    const auto icon = [&](Icon shape, Color color) {
        return [=, size = 18 * theme.scale](Canvas& canvas, Vec2 at) {
            DrawIcon(canvas, shape, at, size, color);
        };
    };
    return {
        {kCrown, _("Leader"), icon(Icon::kCrown, theme.text)},
        {kBallot, _("Candidate"), icon(Icon::kBallot, theme.text)},
        {kCrashed, _("Crashed"), icon(Icon::kCross, theme.alarm)},
        {kPaused, _("A paused server, a held timer or a link that holds messages"),
         icon(Icon::kPause, theme.text)},
        {kDiskWrite, _("The server is writing to its disk."), icon(Icon::kDisk, theme.text_muted)},
        {kViolation, _("The server has a part in a safety violation."),
         icon(Icon::kWarning, theme.alarm)},
        {kTermColor, _("The color of a server or an entry stands for its term.")},
        {kLeader, _("A solid server is a leader.")},
        {kStaleLeader, _("A leader is pale if another leader, or a majority, has a later term.")},
        {kTimer, _("The arc around a server is the time left on its election timer.")},
        {kFadedServer, _("A faded server is not a member of the cluster.")},
        {kCut, _("A red zigzag is a partition, or a cut link.")},
        {kLossyLink, _("A dashed red link loses messages at random.")},
        {kClient, _("C1 and C2 are clients, each with a line to the server that it has asked.")}};
}

std::vector<LegendRow> LogRows(const Theme& theme) {
    using enum LegendMark;
    const auto entry = [&](EntryCell cell) {
        cell.term = 1;
        cell.label = "x=1";
        return [&theme, cell](Canvas& canvas, Vec2 at) {
            const Vec2 half = Vec2{20, 16} * theme.scale;
            DrawEntry(canvas, theme, cell, {at - half, at + half}, {.size = theme.font_size.tiny});
        };
    };
    return {
        {kDashedEntry, _("An entry with its term. This server does not know it to be committed."),
         entry({})},
        {kSolidEntry, _("An entry with its term. This server knows that it is committed."),
         entry({.is_known_committed = true})},
        {kUnsavedEntry, _("A pale entry is not on disk yet."), entry({.is_durable = false})},
        {kSkippedEntry, _("The state machine has skipped this entry."),
         entry({.is_known_committed = true, .was_skipped = true})},
        {kDamagedEntry, _("The disk can no longer read this."), entry({.is_damaged = true})},
        {kCommitIndex, _("The bar in a log is that server's commitIndex.")},
        {kStateColumn, _("The last column shows the values that each server has applied.")},
        {kSnapshotBlock, _("A snapshot replaces the entries up to its last index with the state "
                           "that they produce.")},
        {kBand, _("A ribbed band holds the entries that have no room, in the colors of their "
                  "terms. Click it to see one.")},
        {kReplacingEntry, _("An entry with a red corner has just replaced another one.")},
        {kProgress, _("Below a log, the dot is the leader's matchIndex for it, and the triangle "
                      "its nextIndex.")},
        {kComparison, _("The outlined entries were compared. A check means that the request "
                        "passed, and a cross that it failed.")},
        {kConflict, _("Entries with a red outline contradict each other.")},
        {kShadedRow, _("A shaded log is on a side of the partition that has no majority.")}};
}

// Returns the rows for the marks on screen, those with an example first.
std::vector<LegendRow> LegendRows(const View& view) {
    using enum raft::VoteResponse;
    const auto change = [&](Canvas& canvas, Vec2 at) {
        const Vec2 half = Vec2{20, 10} * view.theme.scale;
        HighlightChange(view, canvas, {at - half, at + half}, view.theme.corner_radius);
    };
    const auto pointer = [&](Canvas& canvas, Vec2 at) {
        const Vec2 half = Vec2{20, 10} * view.theme.scale;
        DrawPointer(canvas, view.theme, {at - half, at + half}, view.theme.corner_radius);
    };
    const auto tally = [&](Canvas& canvas, Vec2 at) {
        const QuorumTally example{
            .voters = {{NodeAt(0), kYes}, {NodeAt(1), kNone}, {NodeAt(2), kNo}}, .quorum_size = 2};
        const float size = view.theme.font_size.small;
        DrawTally(view, canvas, example, at - Vec2{TallyWidth(example, size) / 2, 0}, size);
    };
    std::vector<LegendRow> rows{
        {LegendMark::kChange, _("Changed in this step"), change},
        {LegendMark::kPointer, _("What the text is about, or what you have selected"), pointer},
        {LegendMark::kTally,
         _("Votes or copies: counted, not counted yet, denied. The line marks a quorum."), tally}};
    for (const auto& more : {MessageRows(view), LogRows(view.theme), ServerRows(view.theme)})
        rows.insert(rows.end(), more.begin(), more.end());
    std::erase_if(rows, [&](const LegendRow& row) { return !IsShown(view, row.mark); });
    std::ranges::stable_sort(rows, {}, [](const LegendRow& row) { return !row.example; });
    return rows;
}

void DescribeLegend(Form& form) {
    for (const LegendRow& row : LegendRows(form.view)) {
        const auto draw = [&](Canvas& canvas, const Rect& box) {
            row.example(canvas, box.center());
        };
        if (row.example) form.Picture({.size = kExampleBox * form.view.theme.scale, .draw = draw});
        form.Paragraph(row.text, {.width = row.example ? -1.0F : 0.0F});
        form.NewLine();
    }
}

}  // namespace

void DrawHelpDialog(const View& view, Vec2 /*screen*/) {
    ShowDialog(view, {.id = "###help-sheet", .title = _("Keyboard and mouse"), .width = 800},
               DescribeHelp);
}

void DrawLegendDialog(const View& view, Vec2 /*screen*/) {
    // Where it can, it covers the tabs, and leaves visible all that it explains.
    const ScreenLayout& layout = view.ui.layout;
    const bool covers_tabs =
        !view.InLessonOrSlide() && layout.logs.height() > 0 && layout.tabbed_panel.height() > 0;
    Rect area = covers_tabs ? layout.tabbed_panel : AreaBesideCluster(view);
    // The canvas of an HTML lesson has only the picture. The legend covers the text below it.
    const bool is_below = HtmlLayoutOf(view) == HtmlLayout::kLesson;
    if (is_below) area = {{0, WindowSize().y}, WindowSize()};
    ShowDialog(view,
               {.id = "###legend-sheet",
                .title = _("Legend"),
                .width = covers_tabs ? 520.0F : 440.0F,
                .style = {.kind = DialogStyle::Kind::kPanel,
                          .alignment = {1, is_below ? 1.0F : 0.0F},
                          .area = area}},
               DescribeLegend);
}

}  // namespace render::views
