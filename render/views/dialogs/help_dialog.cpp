// The glossary of Raft terms, and the help dialog that lists shortcuts and mouse gestures.
#include <algorithm>
#include <array>
#include <cctype>
#include <span>
#include <string>
#include <vector>

#include "raft/base/text.h"
#include "render/views/actions.h"
#include "render/views/views.h"
#include "render/widgets/fuzzy_match.h"

namespace render::views {

namespace {

// ---- The glossary; sources refer to Ongaro's dissertation ----

constexpr auto kGlossary = std::to_array<GlossaryEntry>({
    {_("currentTerm"),
     _("The latest term the server has seen. It only rises, and is on disk before it counts."),
     "Fig. 3.1"},
    {_("votedFor"),
     _("The candidate that got the server's vote in the current term. One vote a term, on disk."),
     "Fig. 3.1, §3.4"},
    {_("log"), _("The entries, each with a command and the term in which a leader received it."),
     "Fig. 3.1, §3.5"},
    {_("commitIndex"),
     _("The highest index known to be committed: a majority stores it, and it will not be lost."),
     "Fig. 3.1, §3.5"},
    {_("lastApplied"), _("The highest index whose command the state machine has executed."),
     "Fig. 3.1"},
    {_("nextIndex"),
     _("Of a leader, for each follower: the index of the next entry to send to it."),
     "Fig. 3.1, §3.5"},
    {_("matchIndex"),
     _("Of a leader, for each follower: up to here its log is known to be the same."), "Fig. 3.1"},
    {_("term"),
     _("A number that counts elections; it serves as a clock. Each term has at most one leader."),
     "§3.3"},
    {_("election timer"),
     _("When it runs out without word from a leader, the server stands for election. Its length is "
       "drawn at random, so that few stand at once."),
     "§3.4"},
    {_("heartbeat timer"), _("When it runs out, the leader tells all others that it still leads."),
     "§3.4"},
    {_("heartbeat"),
     _("An AppendEntries without entries: the leader is alive, nobody needs to stand for "
       "election."),
     "§3.4"},
    {_("leader"), _("Takes the clients' commands, and decides alone what comes into the log."),
     "§3.3"},
    {_("follower"), _("Only answers: it stores what the leader sends, and votes."), "§3.3"},
    {_("candidate"), _("Asks everybody for a vote; with a majority's votes it leads."), "§3.4"},
    {_("pre-candidate"),
     _("Asks whether it could win before it raises the term, so that it disturbs nobody in vain."),
     "§9.6"},
    {_("learner"), _("Receives the log but does not vote, nor count for a majority."), "§4.2.1"},
    {_("vote request"),
     _("RequestVote: a candidate asks for a vote, and names the end of its log."),
     "Fig. 3.1, §3.4"},
    {_("vote reply"),
     _("The vote, granted or refused: one a term, to a log that is at least as up to date."),
     "Fig. 3.1, §3.6.1"},
    {_("entries"), _("AppendEntries: the leader sends new entries, and names the one before them."),
     "Fig. 3.1, §3.5"},
    {_("reply"),
     _("Success when the entry before the new ones is in the log, too; else the leader goes back."),
     "Fig. 3.1, §3.5"},
    {_("held"), _("The message waits on its link until you release it."), ""},
    {_("lost"), _("The message never arrives; Raft sends again."), "§2.1"},
    {_("timer"), _("The ring around a server: how much of its election timeout is left."), "§3.4"},
    {_("committed"),
     _("A majority stores the entry, and it is of the leader's own term or before such a one: it "
       "stays for ever."),
     "§3.5, §3.6.2"},
    {_("snapshot"), _("The state machine at an index; the entries up to there can be forgotten."),
     "§5.1"},
    {_("state machine"),
     _("What the servers replicate: the same commands in the same order give the same state."),
     "§2.1"},
    {_("config"),
     _("Which servers vote. The newest configuration in the log holds, committed or not."), "§4.1"},
    {_("configuration"),
     _("Which servers vote. The newest configuration in the log holds, committed or not."), "§4.1"},
    {_("joint consensus"),
     _("While the members change, majorities of the old and of the new ones are needed."), "§4.3"},
    {_("lease"), _("A time in which nobody else can be elected, so that reads need no messages."),
     "§6.4.1"},
    {_("read index"),
     _("A read waits until this index is applied, after a round of heartbeats has confirmed the "
       "leader."),
     "§6.4"},
    {_("role"), _("Follower, candidate or leader: what the server does with time and messages."),
     "§3.3"},
    {_("disk"), _("What survives a crash. Nothing is promised before it is there."), "§3.8"},
    {_("quorum"),
     _("A majority of the voters. Any two quorums have a server in common, which knows of both."),
     "§3.3, §3.5"},
    {_("majority"), _("More than half of the voters: 2 of 3, 3 of 4 or of 5."), "§3.3"},
});

// Returns whether `word` is the entry's term in any language, ignoring case.
bool Means(const GlossaryEntry& entry, std::string_view word) {
    for (std::size_t i = 0; i < raft::Languages().size(); ++i) {
        if (raft::ToLower(entry.word.In(static_cast<Language>(i))) == raft::ToLower(word))
            return true;
    }
    return false;
}

}  // namespace

std::span<const GlossaryEntry> Glossary() {
    return kGlossary;
}

std::vector<WordSpan> GlossaryWordsIn(std::string_view text) {
    const std::string lower = raft::ToLower(text);
    const auto letter = [&](std::size_t at) {
        return at < lower.size() && std::isalpha(static_cast<unsigned char>(lower[at])) != 0;
    };
    std::vector<WordSpan> found;
    for (std::size_t at = 0; at < lower.size(); ++at) {
        WordSpan longest{at, 0};
        for (const auto& entry : kGlossary) {
            for (std::size_t i = 0; i < raft::Languages().size(); ++i) {
                const std::string word = raft::ToLower(entry.word.In(static_cast<Language>(i)));
                // English terms must match a whole word or its plural.
                const std::size_t end = at + word.size();
                const bool whole =
                    !letter(at) || ((at == 0 || !letter(at - 1)) &&
                                    (!letter(end) || (lower[end] == 's' && !letter(end + 1))));
                const bool here = whole && std::string_view(lower).substr(at).starts_with(word);
                if (here && word.size() > longest.length) longest.length = word.size();
            }
        }
        if (longest.length == 0) continue;
        found.push_back(longest);
        at += longest.length - 1;
    }
    return found;
}

void GlossaryTooltip(const View& view, const Rect& rect, std::string_view word) {
    if (!ImGui::IsWindowHovered() ||
        !ImGui::IsMouseHoveringRect(ToImgui(rect.min), ToImgui(rect.max))) {
        return;
    }
    const auto entry = std::find_if(kGlossary.begin(), kGlossary.end(),
                                    [&](const auto& one) { return Means(one, word); });
    if (entry == kGlossary.end()) return;
    std::vector<std::string> lines{std::string(word), view.Say(entry->meaning)};
    if (*entry->source != '\0') {
        lines.push_back(view.Say(_("Ongaro's dissertation, ")) + std::string(entry->source));
    }
    DrawTooltip(view, lines);
}

// ---- The help dialog: the shortcuts by group, then mouse gestures ----

namespace {

struct HelpLine {
    std::string what{};
    std::string does{};  // Empty for a heading.
};

struct Gesture {
    MsgId what;
    MsgId does;
};
constexpr auto kGestures = std::to_array<Gesture>({
    {_("Click"), _("Select a server, link or message")},
    {_("Right-click"), _("Show all of its actions")},
    {_("Drag across links"), _("Cut the links")},
    {_("Drag a server"), _("Move it, or change its partition")},
    {_("Drag a message"), _("Pull it off its link to drop it")},
    {_("Drag the timeline"), _("Move through time")},
    {_("Drag a border"), _("Resize the panel")},
});

// Lists the actions that have a shortcut. The palette lists all of them.
std::vector<HelpLine> HelpLines(const View& view) {
    std::vector<HelpLine> lines;
    const auto add = [&](const MsgId& what, const MsgId& does) {
        lines.push_back({view.Say(what), view.Say(does)});
    };
    const ActionSpec* last = nullptr;
    for (const ActionSpec& row : Actions()) {
        if (row.chords.empty()) continue;
        if (last == nullptr || last->chapter != row.chapter) {
            add(NameOf(row.chapter), {});
            if (row.chapter == ActionGroup::kCluster) add(_("1 … 9"), _("Select a server"));
        }
        last = &row;
        lines.push_back({ShortcutLabel(row, view.ui.language), view.Say(row.title)});
    }
    add(_("Esc"), _("Close, leave or deselect"));
    add(_("Mouse"), {});
    for (const Gesture& gesture : kGestures) add(gesture.what, gesture.does);
    return lines;
}

void DrawHelpLine(const View& view, Canvas& canvas, const HelpLine& line, Vec2 at, float width) {
    const Theme& theme = view.theme;
    if (line.does.empty()) {
        DrawEllipsized(canvas, at, line.what, {theme.ink, theme.type.body, FontKind::kSemiBold},
                       width);
        return;
    }
    const float keys = 124 * theme.scale;
    DrawEllipsized(canvas, at, line.what, {theme.accent, theme.type.small, FontKind::kSemiBold},
                   keys - theme.space.tight);
    DrawEllipsized(canvas, at + Vec2{keys, 0}, line.does, {theme.ink, theme.type.small},
                   width - keys);
}

}  // namespace

// Uses as many columns as fit on the screen.
void DrawHelpDialog(const View& view, Vec2 screen) {
    if (!view.ui.help_open) return;
    constexpr std::size_t kColumnsMax = 2;
    const Theme& theme = view.theme;
    const std::vector<HelpLine> lines = HelpLines(view);
    const float most = screen.x - 2 * theme.space.small;
    const float inner = most - 2 * theme.space.large;
    const float column = std::min(360 * theme.scale, inner);
    const std::size_t columns =
        Clamp<std::size_t>(static_cast<std::size_t>(inner / column), 1, kColumnsMax);
    const std::size_t tall = (lines.size() + columns - 1) / columns;
    const float pitch = 24 * theme.scale;
    const float list = pitch * static_cast<float>(tall);
    const float height = list + theme.type.title + theme.space.medium + 2 * theme.space.large;
    const Vec2 size{static_cast<float>(columns) * column + 2 * theme.space.large,
                    std::min(height, screen.y - 2 * theme.space.small)};
    if (!BeginDialog(view, "###help-sheet", screen * 0.5F, {0.5F, 0.5F}, size)) {
        view.ui.help_open = false;
    }
    const Vec2 corner = DrawDialogTitle(view, view.Say(_("Keyboard and mouse")));
    const Vec2 end = FromImgui(ImGui::GetWindowPos()) + size;
    BeginPanel("###help-lines", {corner, end - Vec2{theme.space.small, theme.space.small}},
               theme.raised, true);
    ImguiCanvas canvas = WindowCanvas(view);
    const Vec2 first = FromImgui(ImGui::GetCursorScreenPos());
    for (std::size_t i = 0; i < lines.size(); ++i) {
        const std::size_t column_index = i / tall;
        const Vec2 at = first + Vec2{static_cast<float>(column_index) * column,
                                     (static_cast<float>(i % tall) + 0.5F) * pitch};
        DrawHelpLine(view, canvas, lines[i], at, column - theme.space.small);
    }
    ImGui::Dummy({1, list});
    EndPanel();
    if (DialogCloseButton(view)) view.ui.help_open = false;
    EndDialog();
}

}  // namespace render::views
