// Compares two branches side by side: each server's state, and where the logs diverge.
#include <algorithm>
#include <cmath>
#include <memory>
#include <string>

#include "raft/sim/history/history_queries.h"
#include "raft/sim/script/script.h"
#include "render/views/cluster_display.h"
#include "render/views/shapes.h"
#include "render/views/views.h"

namespace render::views {

namespace {

using raft::Index;
using raft::sim::BranchId;
using raft::sim::Cluster;
using raft::sim::History;
using raft::sim::Server;
using raft::sim::ServerDiff;

constexpr float kCompareHeads = 30;
constexpr float kCompareBlock = 66;  // Height per server: a line of text and its logs.
constexpr float kCompareWords = 24;
constexpr float kCompareCell = 22;
constexpr float kEarlier = 34;  // Width of the "+12" label that counts omitted entries.
constexpr Index kEntriesShown = 6;

// A cached copy of another branch's cluster at the current time, or at its end if earlier.
struct OtherCluster {
    std::shared_ptr<const Cluster> cluster{};
    BranchId branch = 0;
    std::uint64_t changes = 0;  // `History::changes()` when the copy was made.
    raft::sim::Micros at = 0;
    int frames = 0;  // Frames since then.

    void BringUpTo(const View& view, BranchId other) {
        // During playback, refresh only every few frames.
        constexpr int kRefreshInterval = 10;
        History& history = view.app_state.history;
        const raft::sim::Micros now = std::min(history.now(), history.branches()[other].end.at);
        const bool same = cluster != nullptr && branch == other && changes == history.changes();
        frames += 1;
        if (same && (at == now || (view.app_state.playing && frames < kRefreshInterval))) return;
        *this = {
            .cluster = std::make_shared<const Cluster>(history.At(history.CursorAt(other, now))),
            .branch = other,
            .changes = history.changes(),
            .at = now};
    }
};

// `left` is used only if the left branch is not the current one.
struct ComparedClusters {
    OtherCluster left{};
    OtherCluster right{};
};

// Returns a copy of `view` that draws another cluster.
View ViewOf(const View& view, const Cluster& cluster) {
    return {view, cluster, view.app_state, view.translator, view.ui, view.intents};
}

// ---- Summary text ----

// Returns a sentence such as "They part at 250 ms: on what-if you did crash S3."
std::string PartedText(const View& view, const raft::sim::Divergence& parting, BranchId left,
                       BranchId right) {
    const History& history = view.app_state.history;
    const Translator& translator = view.translator;
    std::string text =
        translator.Say(_("They part at {time}"), {{"time", TimeText(parting.position.at)}});
    const auto add = [&](BranchId branch, const auto& actions, const MsgId& before) {
        if (actions.empty()) return;
        text += translator.Say(before) +
                translator.Say(_("on {branch} you did {command}"),
                               {{"branch", history.branches()[branch].name},
                                {"command", raft::sim::Print(actions[0].command)}});
    };
    add(left, parting.left, _(": "));
    add(right, parting.right, parting.left.empty() ? _(": ") : _(", "));
    if (parting.left.empty() && parting.right.empty()) {
        text += translator.Say(_("; since then nothing was done on either"));
    }
    return text + translator.Say(_("."));
}

// Returns the later commands that only the right branch has, such as "put x 2" or "crash S3".
std::vector<raft::sim::Command> OnlyThere(const raft::sim::Divergence& parting) {
    std::vector<std::string> here;
    for (std::size_t i = 1; i < parting.left.size(); ++i) {
        here.push_back(raft::sim::Print(parting.left[i].command));
    }
    std::vector<raft::sim::Command> missing;
    for (std::size_t i = 1; i < parting.right.size(); ++i) {
        const raft::sim::Command& command = parting.right[i].command;
        const auto same = std::find(here.begin(), here.end(), raft::sim::Print(command));
        if (same == here.end()) {
            missing.push_back(command);
        } else {
            here.erase(same);
        }
    }
    return missing;
}

std::string UnfairText(const View& view, const std::vector<raft::sim::Command>& missing) {
    std::string text;
    for (const raft::sim::Command& command : missing) {
        text += (text.empty() ? "" : ", ") + raft::sim::Print(command);
    }
    if (text.empty()) return text;
    return view.translator.Say(_("Only there, later: {commands}."), {{"commands", text}});
}

void DrawRepeat(const View& view, const std::vector<raft::sim::Command>& missing, Vec2 at,
                float width) {
    const Vec2 size{std::min(240 * view.theme.scale, width), 34 * view.theme.scale};
    if (!TextButton(view, "###repeat", view.Say(_("Do that here, too")), {at, at + size})) return;
    for (const raft::sim::Command& command : missing) view.Do(command);
}

std::string CompareVerdict(const View& view, const std::vector<ServerDiff>& rows) {
    const auto differ = std::count_if(rows.begin(), rows.end(),
                                      [](const ServerDiff& row) { return row.differs(); });
    return view.translator.Say(
        differ == 0   ? _("All {all} servers are alike.")
        : differ == 1 ? _("{n} of {all} servers differs.")
                      : _("{n} of {all} servers differ."),
        {{"n", std::to_string(differ)}, {"all", std::to_string(rows.size())}});
}

// ---- A server on one side ----

// The x and width of both sides, and how many log columns fit on each.
struct CompareColumns {
    float left = 0;
    float right = 0;
    float width = 0;
    std::size_t cells = 1;

    CompareColumns(const Theme& theme, float from, float all) {
        constexpr float kName = 46;
        constexpr float kPitch = 50;
        const float name = kName * theme.scale;
        width = (all - name - theme.space.large) / 2;
        left = from + name;
        right = left + width + theme.space.large;
        const float room = width - kEarlier * theme.scale;
        cells = static_cast<std::size_t>(std::max(room / (kPitch * theme.scale), 1.0F));
    }
};

void DrawCompareSign(Canvas& canvas, const Theme& theme, const Server* server, Vec2 at) {
    const float size = 13 * theme.scale;
    const DisplayRole role = server != nullptr ? DisplayRoleOf(*server) : DisplayRole::kDown;
    const TermHue& hue =
        theme.Term(server != nullptr ? HueOf(server->node().current_term()) : kNoTermHue);
    switch (role) {
        case DisplayRole::kLeader:
            return DrawIcon(canvas, Icon::kCrown, at, size, hue.rim);
        case DisplayRole::kDown:
            return DrawIcon(canvas, Icon::kCross, at, size * 0.7F, theme.alarm);
        case DisplayRole::kPaused:
            return DrawIcon(canvas, Icon::kPause, at, size * 0.8F, theme.ink_soft);
        case DisplayRole::kCandidate:
        case DisplayRole::kPreCandidate:
            return canvas.Arc(at, size * 0.42F, {0, 1}, {hue.rim, theme.line * 1.5F, 3, 2});
        case DisplayRole::kFollower:
        case DisplayRole::kLearner:
        case DisplayRole::kUnknown:
            return canvas.Disc(at, size * 0.38F, hue.fill);
    }
}

// Draws role, term and commit index, highlighting those that differ.
void DrawCompareWords(const View& view, Canvas& canvas, const ServerDiff& row, const Server* server,
                      Vec2 at, float width) {
    const Theme& theme = view.theme;
    const float end = at.x + width;
    DrawCompareSign(canvas, theme, server, at + Vec2{8 * theme.scale, 0});
    at.x += 20 * theme.scale;
    const auto word = [&](const std::string& text, bool differs) {
        if (at.x >= end) return;
        const TextStyle style{theme.ink, theme.type.small,
                              differs ? FontKind::kSemiBold : FontKind::kRegular};
        const std::string shown = Ellipsize(canvas, text, style, end - at.x);
        const float length = canvas.MeasureText(shown, style).x;
        if (differs) {
            const float half = theme.type.small * 0.68F;
            const float pad = theme.space.tight;
            const Rect wash{{at.x - pad, at.y - half}, {at.x + length + pad, at.y + half}};
            canvas.FillRect(wash, theme.radius_small, theme.accent_soft);
            canvas.StrokeRect(wash, theme.radius_small, {theme.accent_border, theme.thin});
        }
        canvas.Text(at, shown, style);
        at.x += length + theme.space.large;
    };
    if (server == nullptr) return word(view.translator.Say(_("not there")), row.role_differs);
    const raft::Node& node = server->node();
    word(RoleTitle(DisplayRoleOf(*server), view.translator), row.role_differs);
    word(view.translator.Say(_("term {term}"), {{"term", std::to_string(node.current_term())}}),
         row.term_differs);
    word(view.translator.Say(_("commit {index}"), {{"index", std::to_string(node.commit_index())}}),
         row.commit_differs);
}

// Returns the first of the last `kEntriesShown` indices of `log`.
Index FirstEntryShown(const raft::Log& log) {
    const Index behind = log.last_index() + 1;
    return std::max(log.first_index(), behind - std::min(behind, kEntriesShown));
}

// Returns the first index to show for both logs: enough for the newest entries, or the entry before
// the first difference if that is earlier.
Index FirstCompared(const ServerDiff& row, std::size_t columns) {
    Index known = 0;  // The first index at which either log has an entry to show.
    Index last = 0;
    for (const Server* server : {row.left, row.right}) {
        if (server == nullptr) continue;
        const raft::Log& log = server->node().log();
        const Index first = FirstEntryShown(log);
        if (first > log.last_index()) continue;
        known = known == 0 ? first : std::min(known, first);
        last = std::max(last, log.last_index());
    }
    Index first = last >= columns ? last - columns + 1 : 1;
    if (row.logs_differ_from > 0) {
        first = std::min(first, std::max<Index>(row.logs_differ_from, 2) - 1);
    }
    return std::max(first, known);
}

void DrawCompareLog(const View& view, Canvas& canvas, const ServerDiff& row, const Server* server,
                    Vec2 corner, const CompareColumns& columns) {
    const Theme& theme = view.theme;
    const Index first = FirstCompared(row, columns.cells);
    LogRowLayout position;
    position.corner = corner + Vec2{kEarlier * theme.scale, 0};
    position.first = first;
    position.columns = columns.cells;
    position.pitch = (columns.width - kEarlier * theme.scale) / static_cast<float>(columns.cells);
    position.height = kCompareCell * theme.scale;
    position.row = position.height + 4 * theme.scale;
    if (server != nullptr) {
        const raft::Log& log = server->node().log();
        const Index begin = Clamp(first, FirstEntryShown(log), log.last_index() + 1);
        if (begin > 1) {
            canvas.Text({position.corner.x - theme.space.tight, corner.y + position.height / 2},
                        "+" + std::to_string(begin - 1),
                        {theme.ink_soft, theme.type.tiny, FontKind::kRegular, Align::kRight});
        }
        DrawLog(view, canvas, server->node(), position);
    }
    // Underline everything from the first difference on.
    if (row.logs_differ_from >= first && row.logs_differ_from < first + columns.cells) {
        const float x = ColumnLeftX(position, row.logs_differ_from);
        const float right = ColumnLeftX(position, first + columns.cells);
        const float base = corner.y + position.height + 3 * theme.scale;
        canvas.FillRect({{x, base}, {right, base + theme.thick}}, 1, theme.accent);
    }
}

// Draws one server on both sides, using `view` for the left and `there` for the right.
void DrawCompared(const View& view, const View& there, const ServerDiff& row,
                  const CompareColumns& columns, float width) {
    const Theme& theme = view.theme;
    ImguiCanvas canvas = WindowCanvas(view);
    const Vec2 corner = FromImgui(ImGui::GetCursorScreenPos());
    ImGui::Dummy({width, kCompareBlock * theme.scale});
    if (!ImGui::IsItemVisible()) return;
    canvas.Line(corner, {corner.x + width, corner.y}, {theme.border, theme.thin});
    const float y = corner.y + (kCompareWords / 2 + 4) * theme.scale;
    canvas.Text({corner.x + theme.space.tight, y}, view.translator.Server(row.id),
                {theme.ink, theme.type.body, FontKind::kSemiBold});
    const bool differ = row.logs_differ_from > 0;
    const std::string logs =
        differ ? view.Say(_("logs differ from index ")) + std::to_string(row.logs_differ_from)
               : view.Say(_("logs are the same"));
    const TextStyle style{differ ? theme.accent : theme.ink_soft, theme.type.tiny,
                          differ ? FontKind::kSemiBold : FontKind::kRegular, Align::kRight};
    canvas.Text({corner.x + width - theme.space.tight, y}, logs, style);
    const float taken = canvas.MeasureText(logs, style).x + theme.space.medium;
    const float cells = corner.y + (kCompareWords + 8) * theme.scale;
    DrawCompareWords(view, canvas, row, row.left, {columns.left, y}, columns.width);
    DrawCompareWords(there, canvas, row, row.right, {columns.right, y}, columns.width - taken);
    DrawCompareLog(view, canvas, row, row.left, {columns.left, cells}, columns);
    DrawCompareLog(there, canvas, row, row.right, {columns.right, cells}, columns);
}

// Returns a label such as "at 412.6 ms": the current time, or the branch's end if earlier.
std::string ComparedAt(const View& view, BranchId branch) {
    const History& history = view.app_state.history;
    const raft::sim::Micros end = history.branches()[branch].end.at;
    const bool ended = branch != history.branch() && history.now() > end;
    return view.translator.Say(_("at {time}"), {{"time", TimeText(ended ? end : history.now())}}) +
           (ended ? view.translator.Say(_(", its end")) : "");
}

// Draws a branch's name and time above its side.
void DrawCompareHead(const View& view, Canvas& canvas, const std::string& name,
                     const std::string& at, Vec2 where, float width) {
    const Theme& theme = view.theme;
    const TextStyle bold{theme.accent, theme.type.body, FontKind::kSemiBold};
    const std::string shown = Ellipsize(canvas, name, bold, width * 0.55F);
    canvas.Text(where, shown, bold);
    const float used = canvas.MeasureText(shown, bold).x + theme.space.small;
    DrawEllipsized(canvas, where + Vec2{used, 0}, at, {theme.ink_soft, theme.type.small},
                   width - used);
}

}  // namespace

void DrawComparison(const View& view, Vec2 screen) {
    UiState& ui = view.ui;
    const History& history = view.app_state.history;
    auto& kept = view.SessionViewState<ComparedClusters>();
    const auto other = ui.compare_with ? history.Find(*ui.compare_with) : std::nullopt;
    if (!other) {
        kept = {};
        return;
    }
    const BranchId own = history.Find(ui.compare_left).value_or(history.branch());
    const bool here = own == history.branch();
    kept.right.BringUpTo(view, *other);
    if (!here) kept.left.BringUpTo(view, own);
    const auto rows =
        raft::sim::Differences(here ? view.cluster : *kept.left.cluster, *kept.right.cluster);
    const std::string& left = history.branches()[own].name;
    const std::string& right = history.branches()[*other].name;
    const raft::sim::Divergence parting = raft::sim::DivergenceOf(history, own, *other);
    const std::string parted = PartedText(view, parting, own, *other);
    const auto missing = here ? OnlyThere(parting) : std::vector<raft::sim::Command>();
    const std::string unfair = UnfairText(view, missing);
    const std::string verdict = CompareVerdict(view, rows);

    const Theme& theme = view.theme;
    const float wide = std::min(860 * theme.scale, screen.x - 2 * theme.space.large);
    const float width = wide - 2 * theme.space.large;
    const auto tall = [&](const std::string& text, FontKind font) {
        return WrappedHeight(view, text, font, theme.type.small, width) + theme.space.tight;
    };
    const float heads = kCompareHeads * theme.scale;
    const float repeat = unfair.empty() ? 0 : 34 * theme.scale + theme.space.small;
    const float above = theme.type.title + theme.space.medium + tall(parted, FontKind::kRegular) +
                        (unfair.empty() ? 0 : tall(unfair, FontKind::kRegular)) + repeat +
                        tall(verdict, FontKind::kSemiBold) + heads;
    const float wish = above + static_cast<float>(rows.size()) * kCompareBlock * theme.scale +
                       2 * theme.space.large;
    const Vec2 size{wide, std::min(std::ceil(wish) + 2, screen.y - 4 * theme.space.large)};
    bool open = BeginDialog(view, "###compare-sheet", screen * 0.5F, {0.5F, 0.5F}, size);
    Vec2 at = DrawDialogTitle(view, left + " | " + right);
    if (DialogCloseButton(view)) open = false;
    const auto sentence = [&](const std::string& text, FontKind font) {
        DrawWrappedText(view, at, text, font, theme.type.small, theme.ink, width);
        at.y += tall(text, font);
    };
    sentence(parted, FontKind::kRegular);
    if (!unfair.empty()) {
        sentence(unfair, FontKind::kRegular);
        DrawRepeat(view, missing, at, width);
        at.y += repeat;
    }
    sentence(verdict, FontKind::kSemiBold);
    const float inner = width - ImGui::GetStyle().ScrollbarSize;
    const CompareColumns columns(theme, at.x, inner);
    ImguiCanvas canvas = WindowCanvas(view);
    const float y = at.y + heads / 2;
    DrawCompareHead(view, canvas, left, ComparedAt(view, own), {columns.left, y}, columns.width);
    DrawCompareHead(view, canvas, right, ComparedAt(view, *other), {columns.right, y},
                    columns.width);
    const float bottom = (screen.y + size.y) / 2 - theme.space.large;
    BeginPanel("###compared", {{at.x, at.y + heads}, {at.x + width, bottom}}, theme.raised, true);
    ImGui::PushStyleVar(ImGuiStyleVar_ItemSpacing, {0, 0});
    const View near = here ? view : ViewOf(view, *kept.left.cluster);
    const View far = ViewOf(view, *kept.right.cluster);
    for (const ServerDiff& row : rows) DrawCompared(near, far, row, columns, inner);
    ImGui::PopStyleVar();
    EndPanel();
    EndDialog();
    if (!open) ui.compare_with.reset();
}

namespace {

// Draws a title and all logs, centered and as large as `area` allows.
void DrawFuture(const View& view, Canvas& canvas, const char* title, const Rect& area) {
    const Theme& theme = view.theme;
    const Cluster& cluster = view.cluster;
    const float letters = 1.2F * theme.type.title;
    canvas.Text({area.center().x, area.min.y + letters / 2}, title,
                {theme.ink_soft, letters, FontKind::kSemiBold, Align::kCenter});
    const float top = area.min.y + 1.8F * letters;
    Index last = 1;
    for (const Server& server : cluster.servers()) {
        last = std::max(last, server.node().log().last_index());
    }
    const float names = 84 * theme.scale;
    LogRowLayout row{.columns = last};
    row.row = std::min((area.max.y - top) / static_cast<float>(cluster.servers().size()),
                       88 * theme.scale);
    row.height = row.row * 0.8F;
    FitColumns(row, area.width() - names, theme.scale);
    const float left = area.center().x - (names + row.pitch * static_cast<float>(last)) / 2;
    row.corner = {left + names, top};
    for (const Server& server : cluster.servers()) {
        const float y = row.corner.y + row.height / 2;
        canvas.Text(
            {left, y}, view.translator.Server(server.id()),
            {server.up() ? theme.ink : theme.ink_soft, theme.type.title, FontKind::kSemiBold});
        DrawCompareSign(canvas, theme, &server, {left + names - 30 * theme.scale, y});
        DrawLog(view, canvas, server.node(), row);
        row.corner.y += row.row;
    }
}

}  // namespace

void DrawFutures(const View& view, const Rect& area) {
    struct First {
        std::shared_ptr<const Cluster> cluster{};
        raft::sim::Position end{};
    };
    History& history = view.app_state.history;
    First& first = view.SessionViewState<First>();
    const raft::sim::Position end = history.branches().front().end;
    if (first.cluster == nullptr || first.end != end) {
        first = {std::make_shared<const Cluster>(history.At({0, end})), end};
    }
    BeginPanel("###futures", area, view.theme.stage);
    ImguiCanvas canvas = WindowCanvas(view);
    const Theme& theme = view.theme;
    const Rect inner = area.Inset(theme.space.large);
    // Side by side, or stacked on a phone.
    const bool below = inner.width() < inner.height();
    const Vec2 middle = inner.center();
    const float gap = (below ? 1 : 2) * theme.space.large;
    const Vec2 end_of_first =
        below ? Vec2{inner.max.x, middle.y - gap} : Vec2{middle.x - gap, inner.max.y};
    const Vec2 second =
        below ? Vec2{inner.min.x, middle.y + gap} : Vec2{middle.x + gap, inner.min.y};
    DrawFuture(ViewOf(view, *first.cluster), canvas, view.Say(_("The first time")),
               {inner.min, end_of_first});
    canvas.Line(below ? Vec2{inner.min.x, middle.y} : Vec2{middle.x, inner.min.y},
                below ? Vec2{inner.max.x, middle.y} : Vec2{middle.x, inner.max.y},
                {theme.border, theme.line});
    DrawFuture(view, canvas, view.Say(_("This time")), {second, inner.max});
    EndPanel();
}

}  // namespace render::views
