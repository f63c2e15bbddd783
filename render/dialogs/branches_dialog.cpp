// The list of branches and bookmarks, the one-line text prompts, and the modal questions.
#include <algorithm>
#include <array>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "raft/base/text.h"
#include "raft/sim/script/history_commands.h"
#include "render/dialogs/dialogs.h"

namespace render::views {

namespace {

using raft::sim::Bookmark;
using raft::sim::Branch;
using raft::sim::BranchId;
using raft::sim::History;

constexpr float kIconSize = 13;
constexpr float kRowHeight = 28;

struct BranchState {
    std::array<char, 61> name{};   // The branch or bookmark name being typed; NUL-terminated.
    std::array<char, 400> path{};  // The script path being typed.
    std::array<char, 61> student_name{};  // The student's name, remembered for the next lesson.
};

// Returns the lower left corner of a dialog of `size` above the Branches button.
Vec2 AboveBranchesButton(const View& view, Vec2 size, Vec2 screen) {
    const float margin = view.theme.spacing.small;
    const Rect& bar = view.ui.layout.playback_bar;
    // Present mode has no playback bar.
    const float bottom = bar.height() > 0 ? bar.min.y - margin / 2 : screen.y * 0.8F;
    return {std::max(screen.x - size.x - margin, margin),
            std::min(std::max(bottom, size.y + margin), screen.y - margin)};
}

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
    if (place.id == history.branch()) {
        return view.Say(_("Switch to another branch before deleting this one."));
    }
    if (place.depth == 0) return view.Say(_("The first branch cannot be deleted."));
    const auto& branches = history.branches();
    if (std::none_of(branches.begin(), branches.end(), is_child)) return nullptr;
    return view.Say(_("Delete its child branches first."));
}

std::string SummaryOf(const View& view, const Branch& branch) {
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
    if (!renaming && row.RowButton("###switch", 2)) {
        if (!is_current) view.Do(raft::sim::SwitchBranch{branch.name});
        ui.Close(Dialog::kBranches);
    }
    const char* const why_not_deletable = WhyNotPruned(view, place);
    if (row.DrawIconButton(
            "###prune", Icon::kBin,
            why_not_deletable != nullptr ? why_not_deletable : view.Say(_("Delete this branch")),
            why_not_deletable == nullptr) &&
        !IsRepeatedClick()) {
        view.Do(raft::sim::PruneBranch{branch.name});
    }
    if (is_current) {
        if (row.DrawIconButton("###rename", Icon::kPencil, view.Say(_("Rename this branch")))) {
            SetFieldText(state.name, branch.name);
            ui.Open(Dialog::kRenameBranch);
        }
    } else if (row.DrawIconButton("###compare", Icon::kCompare,
                                  view.Say(_("Compare with the current branch")))) {
        view.PostIntent(CompareBranches{.right_branch = branch.name});
        ui.Close(Dialog::kBranches);
    }
    row.DrawLeadingIcon(Icon::kBranch, is_current ? theme.accent : theme.text_muted);
    if (renaming) {
        DrawRenaming(view, branch, row);
    } else {
        row.DrawLabel(branch.name, {is_current ? theme.accent : theme.text, theme.font_size.small,
                                    FontKind::kSemiBold});
        row.DrawLabel(SummaryOf(view, branch), {theme.text_muted, theme.font_size.tiny});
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
    if (row.DrawIconButton("###unmark", Icon::kCross, view.Say(_("Remove this bookmark"))) &&
        !IsRepeatedClick()) {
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
    if (row.RowButton("###add-bookmark", 0)) {
        view.ui.Close(Dialog::kBranches);
        OpenBookmarkDialog(view);
    }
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
    const float title_height = theme.font_size.title + theme.spacing.medium;
    const float height = static_cast<float>(row_count) * kRowHeight * theme.scale + title_height +
                         2 * theme.spacing.large;
    const Vec2 size{std::min(500 * theme.scale, screen.x - 2 * theme.spacing.small),
                    std::min(height, screen.y * 0.7F)};
    const Vec2 at = AboveBranchesButton(view, size, screen);
    const Vec2 body_corner =
        BeginTitledDialog(view, "###branch-sheet", view.Say(_("Branches")), at, {0, 1}, size);
    const Rect body{body_corner - Vec2{theme.spacing.small, 0},
                    Vec2{at.x + size.x, at.y} - Vec2{theme.spacing.small, theme.spacing.small}};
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

// ---- One-line text prompts ----

// Draws a dialog with a text field and a Save button. Returns the text once it is confirmed.
static std::optional<std::string> AskForLine(const View& view, Vec2 screen, const MsgId& title,
                                             float width, std::span<char> buffer) {
    const Theme& theme = view.theme;
    const float height = 30 * theme.scale;
    const Vec2 size{
        std::min(width * theme.scale, screen.x - 2 * theme.spacing.large),
        theme.font_size.title + theme.spacing.medium + height + 2 * theme.spacing.large};
    const Dialog prompt = view.ui.dialogs.back();
    const Vec2 position = view.InLesson() ? (screen + Vec2{-size.x, size.y}) * 0.5F
                                          : AboveBranchesButton(view, size, screen);
    const Vec2 at =
        BeginTitledDialog(view, "###line-sheet", view.Say(title), position, {0, 1}, size);
    const float button_width = 62 * theme.scale;
    const float right = at.x + ImGui::GetContentRegionAvail().x;
    const bool enter_pressed = FocusedTextField(
        view, {at, {right - button_width - theme.spacing.small, at.y + height}}, buffer);
    const bool save_clicked =
        TextButton(view, "###save", view.Say(_("Save")),
                   {{right - button_width, at.y}, {right, at.y + height}}, {.primary = true});
    EndDialog();
    std::string text = buffer.data();
    if ((!enter_pressed && !save_clicked) || raft::Trim(text).empty()) return std::nullopt;
    view.ui.Close(prompt);
    return text;
}

void DrawPrompt(const View& view, Vec2 screen) {
    BranchState& state = view.ViewState<BranchState>();
    if (view.ui.top_dialog() == Dialog::kBookmark) {
        const auto text = AskForLine(view, screen, _("Add a bookmark"), 340, state.name);
        if (text) view.Do(raft::sim::SetBookmark{*text});
    } else if (view.ui.top_dialog() == Dialog::kSave) {
        const auto path = AskForLine(view, screen, _("Save as a script"), 620, state.path);
        if (path) view.PostIntent(SaveScript{*path});
    } else {
        const auto name =
            AskForLine(view, screen, _("Enter your name or student ID"), 340, state.student_name);
        if (name) view.PostIntent(HandIn{*name});
    }
}

// ---- Questions, above a backdrop that blocks the pointer ----

static void DrawVeil(const View& view, Vec2 screen) {
    ImGui::SetNextWindowPos({0, 0});
    ImGui::SetNextWindowSize(ToImgui(screen));
    const Theme& theme = view.theme;
    const Color backdrop_color =
        theme.is_dark ? theme.stage_fill.WithAlpha(0.65F) : theme.tooltip_fill.WithAlpha(0.4F);
    ImGui::PushStyleColor(ImGuiCol_WindowBg, ToImguiVec4(backdrop_color));
    // The backdrop is on top when it first appears; after that the focused dialog is.
    ImGui::Begin("###veil", nullptr, kBareWindowFlags);
    ImGui::End();
    ImGui::PopStyleColor();
}

namespace {

struct AnswerButton {
    const char* id = "";
    MsgId label{};
    bool is_primary = false;
    std::function<void()> on_click{};
};

}  // namespace

static void DrawModalQuestion(const View& view, Vec2 screen, const MsgId& title,
                              const std::vector<raft::LocalizedText>& paragraphs,
                              const std::vector<AnswerButton>& buttons) {
    const Theme& theme = view.theme;
    const float button_height = 34 * theme.scale;
    const float dialog_width = std::min(520 * theme.scale, screen.x - 2 * theme.spacing.large);
    const float width = dialog_width - 2 * theme.spacing.large;
    const auto height_of = [&](const raft::LocalizedText& text) {
        return WrappedHeight(view, view.translator.Say(text), FontKind::kRegular,
                             theme.font_size.body, width) +
               theme.spacing.medium;
    };
    float height = theme.font_size.title + theme.spacing.medium + button_height +
                   theme.spacing.small + 2 * theme.spacing.large;
    for (const raft::LocalizedText& text : paragraphs) height += height_of(text);
    DrawVeil(view, screen);
    BeginDialog(view, "###question-sheet", screen * 0.5F, {0.5F, 0.5F}, {dialog_width, height});
    Vec2 at = DrawDialogTitle(view, view.Say(title));
    for (const raft::LocalizedText& text : paragraphs) {
        DrawWrappedText(view, at, view.translator.Say(text), FontKind::kRegular,
                        theme.font_size.body, theme.text, width);
        at.y += height_of(text);
    }
    at.y += theme.spacing.small;
    const TextStyle font{theme.text, theme.font_size.small, FontKind::kSemiBold};
    for (const AnswerButton& button : buttons) {
        const char* const label = view.Say(button.label);
        const Vec2 size{WindowCanvas(view).MeasureText(label, font).x + 2 * theme.spacing.large,
                        button_height};
        if (TextButton(view, button.id, label, {at, at + size}, {.primary = button.is_primary}))
            button.on_click();
        at.x += size.x + theme.spacing.small;
    }
    EndDialog();
}

void DrawDamagedFileDialog(const View& view, Vec2 screen) {
    std::vector paragraphs{*view.app_state.damaged_file_error};
    std::vector<AnswerButton> buttons;
    if (!view.app_state.readable_part_description->empty()) {
        paragraphs.push_back(*view.app_state.readable_part_description);
        buttons.push_back({"###open-good", _("Open the readable part"), true,
                           [&] { view.PostIntent(ResolveDamagedFile{true}); }});
    }
    buttons.push_back(
        {"###leave-it", _("Cancel"), false, [&] { view.PostIntent(ResolveDamagedFile{false}); }});
    DrawModalQuestion(view, screen, _("This file is damaged"), paragraphs, buttons);
}

void DrawConfirmation(const View& view, Vec2 screen) {
    const Confirmation& question = view.ui.confirmation;
    const auto save = [&] {
        view.ui.Open(Page::kSession);
        OpenAuthoringDialogToSave(view);
    };
    std::vector<AnswerButton> buttons;
    if (question.offers_save) buttons.push_back({"###save-first", _("Save"), true, save});
    // The second click of a double click on a Save button below is no answer.
    buttons.push_back({"###confirm", question.button_label, false, [&] {
                           if (!IsRepeatedClick()) view.PostIntent(Confirm{});
                       }});
    buttons.push_back({"###cancel", _("Cancel"), !question.offers_save,
                       [&] { view.ui.Close(Dialog::kConfirmation); }});
    DrawModalQuestion(view, screen, question.title, question.paragraphs, buttons);
}

void OpenBookmarkDialog(const View& view) {
    SetFieldText(view.ViewState<BranchState>().name, TimeText(view.cluster.now()));
    view.ui.Open(Dialog::kBookmark);
}

void OpenSaveDialog(const View& view) {
    if (view.app_state.has_authored_steps) return OpenAuthoringDialogToSave(view);
    SetFieldText(view.ViewState<BranchState>().path, view.app_state.default_save_path(".raft"));
    view.ui.Open(Dialog::kSave);
}

}  // namespace render::views
