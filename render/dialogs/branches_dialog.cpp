// The list of branches and bookmarks, the one-line text prompts, and the modal questions.
#include <algorithm>
#include <array>
#include <optional>
#include <string>
#include <vector>

#include "raft/base/text.h"
#include "raft/sim/commands/history_commands.h"
#include "render/dialogs/dialogs.h"
#include "render/state/form.h"

namespace render::views {

namespace {

using raft::sim::Bookmark;
using raft::sim::Branch;
using raft::sim::BranchId;
using raft::sim::History;

constexpr float kIconSize = 13;
constexpr float kRowHeight = 28;

struct BranchState {
    std::array<char, 61> name{};  // The branch name being typed; NUL-terminated.
};

struct NewBookmark {
    static constexpr Dialog kDialog = Dialog::kBookmark;
    std::optional<std::string> name{};
};

// ---- The list of branches and bookmarks ----

// Lays out one row: icon buttons from the right, text from the left.
struct BranchRow {
    static constexpr float kIconButtonSize = 24;

    const View& view;
    Rect box{};
    float left = 0;
    float right = 0;

    BranchRow(const View& parent_view, float width) : view(parent_view) {
        const Vec2 corner = FromImgui(ImGui::GetCursorScreenPos());
        box = {corner, corner + Vec2{width, kRowHeight * view.theme.scale}};
        left = box.min.x + view.theme.spacing.small;
        right = box.max.x - view.theme.spacing.tight;
    }
    // Draws an icon button at the right. Returns true when clicked.
    bool DrawIconButton(const char* id, Icon icon, const char* tooltip, bool enabled = true) {
        const float half = kIconButtonSize * view.theme.scale / 2;
        const Rect rect{{right - 2 * half, box.center().y - half}, {right, box.center().y + half}};
        right -= 2 * half + view.theme.spacing.hairline;
        const bool clicked =
            IconButton(view, id, icon, rect, {.borderless = true, .enabled = enabled});
        TooltipForLastItem(view, tooltip);
        return clicked;
    }
    void DrawLeadingIcon(Icon icon, Color color) {
        const float size = kIconSize * view.theme.scale;
        ImguiCanvas canvas = WindowCanvas(view);
        DrawIcon(canvas, icon, {left + size / 2, box.center().y}, size, color);
        left += size + view.theme.spacing.small;
    }
    void DrawLabel(std::string_view text, const TextStyle& style) {
        if (text.empty() || right <= left) return;
        ImguiCanvas canvas = WindowCanvas(view);
        const std::string ellipsized_text = Ellipsize(canvas, text, style, right - left);
        canvas.Text({left, box.center().y}, ellipsized_text, style);
        left += canvas.MeasureText(ellipsized_text, style).x + view.theme.spacing.small;
    }
    // Makes the row clickable, except for `icon_count` icon buttons. Returns true when clicked.
    [[nodiscard]] bool RowButton(const char* id, int icon_count) const {
        const float icons_width =
            static_cast<float>(icon_count) *
            (kIconButtonSize * view.theme.scale + view.theme.spacing.hairline);
        const bool clicked = InvisibleButtonAt(id, {box.min, {right - icons_width, box.max.y}});
        if (ImGui::IsItemHovered()) {
            WindowCanvas(view).FillRect(box, view.theme.corner_radius_small, view.theme.hover_fill);
        }
        return clicked;
    }
    void End() const {
        ImGui::SetCursorScreenPos(ToImgui(box.min));
        ImGui::Dummy({box.width(), box.height()});
    }
};

struct BranchPlace {
    BranchId id = 0;
    std::size_t depth = 0;  // 0 for the root branch.
};

// Appends a branch and its descendants depth first, ordered by fork time.
void AddBranch(const History& history, BranchPlace place, std::vector<BranchPlace>& places) {
    const std::vector<Branch>& branches = history.branches();
    if (!branches[place.id].is_pruned) places.push_back(place);
    std::vector<BranchId> children;
    for (BranchId id = 0; id < branches.size(); ++id) {
        if (branches[id].parent == place.id) children.push_back(id);
    }
    std::stable_sort(children.begin(), children.end(), [&](BranchId a, BranchId b) {
        return branches[a].fork_position.at < branches[b].fork_position.at;
    });
    for (const BranchId child : children) AddBranch(history, {child, place.depth + 1}, places);
}

struct BookmarkPlace {
    const Bookmark* bookmark = nullptr;
    const Branch* branch = nullptr;
    bool on_current_path = false;  // On the path to the end of the current branch.
};

// Returns all bookmarks, those on the current path first.
std::vector<BookmarkPlace> BookmarksOf(const History& history) {
    std::vector<BookmarkPlace> places;
    const std::vector<BranchId> path = history.PathTo(history.branch());
    for (BranchId id = 0; id < history.branches().size(); ++id) {
        const Branch& branch = history.branches()[id];
        if (branch.is_pruned) continue;
        const bool is_on_path = std::find(path.begin(), path.end(), id) != path.end();
        for (const Bookmark& bookmark : branch.bookmarks) {
            places.push_back(
                {&bookmark, &branch,
                 is_on_path && bookmark.position <= history.EndPositionOn(id, history.branch())});
        }
    }
    std::stable_partition(places.begin(), places.end(),
                          [](const auto& place) { return place.on_current_path; });
    return places;
}

// Returns why the branch cannot be deleted, or null if it can.
const char* WhyNotPruned(const View& view, const BranchPlace& place) {
    const History& history = view.app_state.history;
    const auto is_child = [&](const Branch& branch) {
        return !branch.is_pruned && branch.parent == place.id;
    };
    if (place.depth == 0) return view.Say(_("The first branch cannot be deleted."));
    if (place.id == history.branch()) {
        return view.Say(_("Switch to another branch before deleting this one."));
    }
    const auto& branches = history.branches();
    if (std::none_of(branches.begin(), branches.end(), is_child)) return nullptr;
    return view.Say(_("Delete its child branches first."));
}

std::string DescriptionOf(const View& view, const Branch& branch) {
    const std::string duration_text =
        DurationText(branch.end_position.at - branch.fork_position.at);
    if (!branch.parent) {
        return view.translator.Say(_("first branch · {length} long"), {{"length", duration_text}});
    }
    return view.translator.Say(_("forks from {parent} at {time} · {length} long"),
                               {{"parent", view.app_state.history.branches()[*branch.parent].name},
                                {"time", TimeText(branch.fork_position.at)},
                                {"length", duration_text}});
}

// Draws the text field that renames the current branch.
void DrawRenaming(const View& view, const Branch& branch, const BranchRow& row) {
    const float inset = 2 * view.theme.scale;
    BranchState& state = view.ViewState<BranchState>();
    const bool entered =
        FocusedTextField(view,
                         {{row.left - view.theme.spacing.tight, row.box.min.y + inset},
                          {row.right, row.box.max.y - inset}},
                         state.name);
    const std::string name = state.name.data();
    if (entered && name != branch.name && !raft::Trim(name).empty()) {
        view.Do(raft::sim::RenameBranch{name});
    }
    if (entered || ImGui::IsItemDeactivated()) view.ui.Close(Dialog::kRenameBranch);
}

void DrawBranch(const View& view, const BranchPlace& place, float width) {
    constexpr float kIndent = 16;
    constexpr std::size_t kIndentDepthMax = 8;
    const Theme& theme = view.theme;
    UiState& ui = view.ui;
    BranchState& state = view.ViewState<BranchState>();
    const Branch& branch = view.app_state.history.branches()[place.id];
    const bool is_current = place.id == view.app_state.history.branch();
    ImGui::PushID(branch.name.c_str());
    BranchRow row(view, width);
    row.left += static_cast<float>(std::min(place.depth, kIndentDepthMax)) * kIndent * theme.scale;
    const bool renaming = ui.IsOpen(Dialog::kRenameBranch) && is_current;
    if (!renaming && row.RowButton("###switch", is_current ? 2 : 1)) {
        if (!is_current) view.Do(raft::sim::SwitchBranch{branch.name});
        ui.Close(Dialog::kBranches);
    }
    const char* const why_not_deletable = WhyNotPruned(view, place);
    if (row.DrawIconButton(
            "###prune", Icon::kBin,
            why_not_deletable != nullptr ? why_not_deletable : view.Say(_("Delete this branch")),
            why_not_deletable == nullptr)) {
        view.Do(raft::sim::PruneBranch{branch.name});
    }
    if (is_current &&
        row.DrawIconButton("###rename", Icon::kPencil, view.Say(_("Rename this branch")))) {
        SetFieldText(state.name, branch.name);
        ui.Open(Dialog::kRenameBranch);
    }
    row.DrawLeadingIcon(Icon::kBranch, is_current ? theme.accent : theme.text_muted);
    if (renaming) {
        DrawRenaming(view, branch, row);
    } else {
        row.DrawLabel(branch.name, {is_current ? theme.accent : theme.text, theme.font_size.small,
                                    FontKind::kSemiBold});
        row.DrawLabel(DescriptionOf(view, branch), {theme.text_muted, theme.font_size.tiny});
    }
    row.End();
    ImGui::PopID();
}

void DrawBookmark(const View& view, const BookmarkPlace& place, float width) {
    const Theme& theme = view.theme;
    const std::string& text = place.bookmark->name;
    ImGui::PushID(text.c_str());
    BranchRow row(view, width);
    if (row.RowButton("###goto", 1)) {
        view.Do(raft::sim::GoTo{.kind = raft::sim::GoTo::Kind::kBookmark, .bookmark = text});
        view.ui.Close(Dialog::kBranches);
    }
    if (row.DrawIconButton("###unmark", Icon::kCross, view.Say(_("Remove this bookmark")))) {
        view.Do(raft::sim::RemoveBookmark{text});
    }
    row.DrawLeadingIcon(Icon::kStar, theme.accent);
    row.DrawLabel(text, {theme.text, theme.font_size.small, FontKind::kSemiBold});
    row.DrawLabel(TimeText(place.bookmark->position.at),
                  {theme.text_muted, theme.font_size.tiny, FontKind::kMono});
    if (!place.on_current_path)
        row.DrawLabel(place.branch->name, {theme.text_muted, theme.font_size.tiny});
    row.End();
    ImGui::PopID();
}

void DrawAddBookmark(const View& view, float width) {
    const Theme& theme = view.theme;
    BranchRow row(view, width);
    if (row.RowButton("###add-bookmark", 0)) view.ui.Open(Dialog::kBookmark);
    row.DrawLeadingIcon(Icon::kPlus, theme.accent);
    row.DrawLabel(view.Say(_("Add a bookmark")),
                  {theme.accent, theme.font_size.small, FontKind::kSemiBold});
    row.End();
}

}  // namespace

void DrawBranchList(const View& view, Vec2 screen) {
    const Theme& theme = view.theme;
    std::vector<BranchPlace> branches;
    AddBranch(view.app_state.history, {}, branches);
    const std::vector<BookmarkPlace> bookmarks = BookmarksOf(view.app_state.history);
    // The bookmarks have a heading above them, and a button below.
    const std::size_t row_count = branches.size() + bookmarks.size() + 2;
    const float height = static_cast<float>(row_count) * kRowHeight * theme.scale + 1;
    // It is above its button.
    const Rect body = BeginTitledDialog(
        view, "###branch-sheet", view.Say(_("History")),
        {484 * theme.scale, std::min(height, screen.y * 0.6F)},
        {.alignment = {1, 1},
         .area = Rect{{}, screen - Vec2{0, view.ui.layout.playback_bar.height()}}});
    BeginPanel("###branch-list", body, theme.button_fill, true);
    const float width = ImGui::GetContentRegionAvail().x;
    ImGui::PushStyleVar(ImGuiStyleVar_ItemSpacing, {0, 0});
    ImGui::PushID("branches");
    for (const BranchPlace& place : branches) DrawBranch(view, place, width);
    ImGui::PopID();
    const Vec2 heading_position = FromImgui(ImGui::GetCursorScreenPos()) +
                                  Vec2{theme.spacing.small, kRowHeight * theme.scale * 0.6F};
    WindowCanvas(view).Text(heading_position, view.Say(_("Bookmarks")),
                            {theme.text_muted, theme.font_size.tiny, FontKind::kSemiBold});
    ImGui::Dummy({width, kRowHeight * theme.scale});
    ImGui::PushID("bookmarks");
    for (const BookmarkPlace& place : bookmarks) DrawBookmark(view, place, width);
    ImGui::PopID();
    DrawAddBookmark(view, width);
    ImGui::PopStyleVar();
    EndPanel();
    EndDialog();
}

// ---- A new bookmark ----

void DrawBookmarkDialog(const View& view, Vec2 /*screen*/) {
    using raft::sim::kNameLengthMax;
    auto& bookmark = view.ui.DialogState<NewBookmark>();
    if (!bookmark.name) bookmark.name = TimeText(view.cluster.now());
    std::string& name = *bookmark.name;
    bool is_confirmed = false;
    const auto describe = [&](Form& form) {
        const auto is_too_long = [&] { return raft::Utf8Chars(name).size() > kNameLengthMax; };
        form.Field(_("Name"), name,
                   {.width = -1, .has_error = is_too_long(), .takes_focus = form.is_new()});
        if (is_too_long()) {
            form.Paragraph(raft::FormatText(_("A name can have at most {n} characters."),
                                            {{"n", kNameLengthMax}}),
                           {.ink = Ink::kBad, .is_small = true, .is_announced = true});
        }
        const bool is_valid = !raft::Trim(name).empty() && !is_too_long();
        form.Actions({{"###save", _("Save"), [&] { is_confirmed = true; }, is_valid}});
        if (form.Entered() && is_valid) is_confirmed = true;
    };
    ShowDialog(view, {.id = "###line-sheet", .title = _("Add a bookmark"), .width = 340}, describe);
    if (!is_confirmed) return;
    view.ui.Close(Dialog::kBookmark);
    view.Do(raft::sim::SetBookmark{name});
}

// ---- Questions ----

// Enter presses the last of `buttons`, the main one, which must lose nothing.
static void DrawModalQuestion(const View& view, const MsgId& title,
                              const std::vector<raft::LocalizedText>& paragraphs,
                              const std::vector<DialogButton>& buttons) {
    const FormDialog dialog{.id = "###question-sheet",
                            .title = title,
                            .width = 490,
                            .style = {DialogStyle::Kind::kQuestion}};
    ShowDialog(view, dialog, [&](Form& form) {
        for (const raft::LocalizedText& text : paragraphs)
            form.Paragraph(view.translator.Say(text), {.is_announced = true});
        form.Footer();
        form.Actions(buttons);
        if (form.Entered()) buttons.back().on_click();
    });
}

void DrawDamagedFileDialog(const View& view, Vec2 /*screen*/) {
    std::vector paragraphs{*view.app_state.damaged_file_error};
    std::vector<DialogButton> buttons{
        {Form::kCancelId, _("Cancel"), [&] { view.PostIntent(ResolveDamagedFile{false}); }}};
    if (!view.app_state.readable_part_description->empty()) {
        paragraphs.push_back(*view.app_state.readable_part_description);
        buttons.push_back({"###open-good", _("Open the readable part"), [&] {
                               view.Open(Screen::kRun);
                               view.PostIntent(ResolveDamagedFile{true});
                           }});
    }
    DrawModalQuestion(view, _("This file has an error"), paragraphs, buttons);
}

void DrawConfirmation(const View& view, Vec2 /*screen*/) {
    const Confirmation& question = view.ui.DialogState<Confirmation>();
    std::vector<DialogButton> buttons{
        {"###confirm", question.button_label, [&] { view.PostIntent(Confirm{}); }},
        {Form::kCancelId, _("Cancel"), [&] { view.ui.Close(Dialog::kConfirmation); }}};
    const auto save = [&] {
        view.Open(Screen::kRun);
        view.PostIntent(ResumeRun{question.run_to_save});
        view.ui.Open(Dialog::kSave);
    };
    if (question.run_to_save != 0)
        buttons.insert(buttons.begin() + 1, {"###save-run", _("Save as a script"), save});
    DrawModalQuestion(view, question.title, question.paragraphs, buttons);
}

}  // namespace render::views
