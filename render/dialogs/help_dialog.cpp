// The list of shortcuts and mouse gestures, and the legend.
#include <algorithm>
#include <array>
#include <iterator>
#include <string>
#include <vector>

#include "render/actions/actions.h"
#include "render/dialogs/dialogs.h"
#include "render/picture/cluster_display.h"
#include "render/picture/symbols.h"
#include "render/state/form.h"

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
    std::optional<LegendMark> mark;  // nullopt for what every picture has.
    MsgId text;
    std::vector<MessageSymbol> symbols{};
    MessagePlacement placement{};
    std::optional<MarkShape> tally_shape{};
    bool is_highlighted = false;
};

// Adds the rows that have no symbol, by calling `add` with rows and, optionally, their screen part.
void AddLegendSentences(const auto& add) {
    using raft::sim::ScreenPart;
    add({{std::nullopt, _("A color is a term. A solid server is a leader. It turns pale if a later "
                          "term has a leader too.")}},
        ScreenPart::kTerms);
    add({{std::nullopt, _("The arc around a server is the time left on its election timer.")}},
        ScreenPart::kTimers);
    add({{LegendMark::kFocusedServer,
          _("A gray halo marks the server at which the latest event happened.")},
         {LegendMark::kFadedServer, _("A faded server is not a member of the cluster.")},
         {LegendMark::kVoterSet,
          _("A majority is needed in each shaded configuration, but not in a dotted one.")},
         {LegendMark::kVoterSet, _("A configuration is dashed until its entry is committed.")}});
    add({{LegendMark::kDashedEntry,
          _("A solid entry is committed. A dashed one is not, as far as its server knows.")},
         {LegendMark::kCommittedBand,
          _("A green band behind the logs marks the committed entries.")}},
        ScreenPart::kCommit);
    add({{LegendMark::kCut, _("A red zigzag is a partition, or a cut link.")},
         {LegendMark::kClient,
          _("C1 and C2 are clients, each beside the server that it has asked.")}});
}

std::vector<MessageSymbol> BothReplies(raft::MessageType type, raft::Term term) {
    return {{.type = type, .term = term}, {.type = type, .term = term, .is_success = false}};
}

// Returns the rows for the marks that this run has shown, and that a lesson has introduced.
std::vector<LegendRow> LegendRows(const View& view) {
    using enum raft::MessageType;
    using raft::sim::ScreenPart;
    const raft::Term term = ColorTermOf(view, 2);
    const MessageSymbol vote{.type = kRequestVote, .term = term, .candidate = "S1"};
    std::vector<LegendRow> rows;
    const auto add = [&](std::initializer_list<LegendRow> more,
                         std::optional<ScreenPart> part = {}) {
        if (part && view.InLesson() && !view.Shows(*part)) return;
        std::ranges::copy_if(more, std::back_inserter(rows), [&](const LegendRow& row) {
            return !row.mark || WasShown(view, *row.mark);
        });
    };
    add({{LegendMark::kVoteRequest, _("RequestVote, with its candidate"), {vote}},
         {LegendMark::kVoteReply, _("Vote granted, vote denied"),
          BothReplies(kRequestVoteReply, term)},
         {LegendMark::kVoteTally,
          _("Votes; the line marks a majority"),
          {},
          {},
          MarkShape::kSquare}});
    add({{LegendMark::kEntries,
          _("AppendEntries, with its entries"),
          {{.term = 2, .cells = {{.term = 2, .label = "x=1"}}}}},
         {LegendMark::kEntriesReply, _("Entries accepted, entries rejected"),
          BothReplies(kAppendEntriesReply, term)},
         {LegendMark::kAcknowledgementTally,
          _("Acknowledgements of an uncommitted entry"),
          {},
          {},
          MarkShape::kCircle}},
        ScreenPart::kTerms);
    add({{LegendMark::kHeartbeat,
          _("Heartbeat, and its reply"),
          {{kAppendEntries, term, true, true}, {kAppendEntriesReply, term, true, true}}},
         {LegendMark::kFocusedMessage,
          _("The message in focus; the line leads to its sender"),
          {vote},
          {},
          {},
          true}});
    add({{LegendMark::kPreVote,
          _("PreVote, and its replies"),
          {{.type = kPreVote, .term = 2, .candidate = "S1"},
           {kPreVoteReply},
           {kPreVoteReply, 2, false}}},
         {LegendMark::kSnapshot,
          _("InstallSnapshot, with its snapshot"),
          {{.type = kInstallSnapshot,
            .snapshot = SnapshotBlock{{.term = 2, .index = 5}, view.Say(_("snapshot"))}}}},
         {LegendMark::kSnapshot, _("Snapshot accepted, snapshot rejected"),
          BothReplies(kInstallSnapshotReply, term)},
         {LegendMark::kReadIndex,
          _("ReadIndex, and its reply"),
          {{kReadIndex, 2}, {kReadIndexReply}}},
         {LegendMark::kTimeoutNow, _("TimeoutNow: a leadership transfer"), {{kTimeoutNow, 2}}}},
        ScreenPart::kTerms);
    add({{LegendMark::kClientMessage,
          _("A client's request, and the reply"),
          {{.client_type = raft::sim::ClientMessageType::kRequest},
           {.client_type = raft::sim::ClientMessageType::kReply}}}},
        ScreenPart::kClients);
    add({{LegendMark::kLostMessage,
          _("A lost message"),
          {vote},
          {.fade_fraction = 0.4F, .lost = true}},
         {LegendMark::kHeldMessage, _("A held message"), {vote}, {.held = true}},
         {LegendMark::kMessageCount, _("Three messages in one place"), {vote}, {.count = 3}}});
    AddLegendSentences(add);
    return rows;
}

void DrawLegendRow(const View& view, Canvas& canvas, const LegendRow& row, Vec2 at, float width) {
    const Theme& theme = view.theme;
    const float size = 22 * theme.scale;
    const float indent = row.symbols.empty() && !row.tally_shape ? 0 : 4.4F * size;
    MessagePlacement placement = row.placement;
    placement.size = size;
    placement.command_font_size = theme.font_size.tiny;
    placement.center = at + Vec2{(row.is_highlighted ? 2.2F : 0.7F) * size, 0};
    if (row.is_highlighted) {
        canvas.Line(at, placement.center, {theme.text, theme.normal_stroke});
        DrawHighlight(canvas, theme, Rect{placement.center, placement.center}.Inset(-0.75F * size),
                      size);
    }
    for (const MessageSymbol& symbol : row.symbols) {
        placement.center.x += (SizeOf(symbol, placement).x - size) / 2;
        DrawMessage(canvas, theme, symbol, placement);
        placement.center.x += 1.4F * size;
    }
    if (row.tally_shape) {
        const QuorumTally tally{*row.tally_shape,
                                {{{2, row.tally_shape == MarkShape::kSquare ? 1U : 0U}, 5}}};
        const float mark_size = 0.63F * size;
        DrawTally(view, canvas, tally,
                  at - Vec2{0, TallySize(view, canvas, tally, mark_size).y / 2}, mark_size);
    }
    const float height = WrappedHeight(view, view.Say(row.text), FontKind::kRegular,
                                       theme.font_size.body, width - indent);
    DrawWrappedText(view, at + Vec2{indent, -height / 2}, view.Say(row.text), FontKind::kRegular,
                    theme.font_size.body, theme.text, width - indent);
}

}  // namespace

void DrawHelpDialog(const View& view, Vec2 /*screen*/) {
    ShowDialog(view, {.id = "###help-sheet", .title = _("Keyboard and mouse"), .width = 800},
               DescribeHelp);
}

void DrawLegendDialog(const View& view, Vec2 /*screen*/) {
    const std::vector<LegendRow> rows = LegendRows(view);
    const Theme& theme = view.theme;
    const float pitch = 42 * theme.scale;
    const float height = pitch * static_cast<float>(rows.size());
    const Rect content = BeginTitledDialog(
        view, "###legend-sheet", view.Say(_("Legend")), {440 * theme.scale, height + 1},
        {.kind = DialogStyle::Kind::kPanel, .alignment = {1, 0}, .area = AreaBesideCluster(view)});
    BeginPanel("###legend-rows", content, theme.button_fill, true);
    ImguiCanvas canvas = WindowCanvas(view);
    Vec2 at = FromImgui(ImGui::GetCursorScreenPos()) + Vec2{0, pitch / 2};
    for (const LegendRow& row : rows) {
        DrawLegendRow(view, canvas, row, at, ImGui::GetContentRegionAvail().x);
        at.y += pitch;
    }
    ImGui::Dummy({1, height});
    EndPanel();
    EndDialog();
}

}  // namespace render::views
