// The dialogs that pass material on to a class: the export for students, and the QR code.
#include <algorithm>
#include <array>
#include <cmath>
#include <string>
#include <vector>

#include "raft/base/text.h"
#include "render/course/page_content.h"
#include "render/dialogs/dialogs.h"

namespace render::views {

namespace {

// The selection outlasts the dialog, so that the user can open and add several files in turn.
struct PackageDialog {
    struct Candidate {
        PackagedScript script{};
        raft::LocalizedText title{};
        std::string lesson_number{};
    };
    std::vector<Candidate> candidates{};      // The scripts that were open, then all lessons.
    std::vector<std::string> selected_ids{};  // In the order of selection.
    std::array<char, 100> title{};
};

void DrawPackageCandidates(const View& view, PackageDialog& dialog, const Rect& area) {
    const Theme& theme = view.theme;
    BeginPanel("###package-list", area, theme.button_fill, true);
    ImGui::PushStyleVar(ImGuiStyleVar_ItemSpacing, {0, 0});
    ImguiCanvas canvas = WindowCanvas(view);
    const Vec2 size{ImGui::GetContentRegionAvail().x, 30 * theme.scale};
    for (const auto& [script, title, lesson_number] : dialog.candidates) {
        const Vec2 corner = FromImgui(ImGui::GetCursorScreenPos());
        const Rect row{corner, corner + size};
        if (InvisibleButtonAt(script.id.c_str(), row) &&
            std::erase(dialog.selected_ids, script.id) == 0)
            dialog.selected_ids.push_back(script.id);
        if (ImGui::IsItemHovered()) canvas.FillRect(row, theme.corner_radius, theme.hover_fill);
        const Rect box = Rect{corner, corner + Vec2{size.y, size.y}}.Inset(theme.spacing.tight);
        canvas.StrokeRect(box, theme.corner_radius, {theme.text_muted, theme.thin_stroke});
        if (const auto selected = std::ranges::find(dialog.selected_ids, script.id);
            selected != dialog.selected_ids.end()) {
            canvas.FillRect(box, theme.corner_radius, theme.accent);
            canvas.Text(
                box.center(), std::to_string(selected - dialog.selected_ids.begin() + 1),
                {theme.text_on_accent, theme.font_size.small, FontKind::kSemiBold, Align::kCenter});
        }
        const float left = box.max.x + theme.spacing.small;
        DrawEllipsized(canvas, {left, row.center().y},
                       NumberedTitle(lesson_number, title.In(view.ui.language)),
                       {theme.text, theme.font_size.body}, row.max.x - left);
    }
    ImGui::PopStyleVar();
    EndPanel();
}

void PostPackage(const View& view, const PackageDialog& dialog, bool is_scorm) {
    Package package{.title = std::string(raft::Trim(dialog.title.data())), .is_scorm = is_scorm};
    for (const std::string& id : dialog.selected_ids) {
        for (const PackageDialog::Candidate& candidate : dialog.candidates) {
            if (candidate.script.id == id) package.scripts.push_back(candidate.script);
        }
    }
    view.PostIntent(ExportPackage{std::move(package)});
    view.ui.Close(Dialog::kPackage);
}

}  // namespace

void OpenPackageDialog(const View& view) {
    auto& candidates = view.ViewState<PackageDialog>().candidates;
    view.ui.Open(Dialog::kPackage);
    if (candidates.empty()) {
        for (const Scenario& lesson : view.app_state.scenarios) {
            if (!lesson.topic_id.empty())
                candidates.push_back({{.id = lesson.id}, lesson.title, lesson.lesson_number});
        }
    }
    const auto open_script = view.app_state.packaged_script();
    if (!open_script) return;
    const auto known = std::ranges::find_if(
        candidates, [&](const auto& one) { return one.script.id == open_script->id; });
    const PackageDialog::Candidate candidate{*open_script, view.app_state.title,
                                             view.app_state.narration.lesson_number};
    if (known == candidates.end()) {
        candidates.insert(candidates.begin(), candidate);
    } else {
        *known = candidate;
    }
}

void DrawPackageDialog(const View& view, Vec2 screen) {
    const Theme& theme = view.theme;
    PackageDialog& dialog = view.ViewState<PackageDialog>();
    const Vec2 size{std::min(560 * theme.scale, screen.x - 2 * theme.spacing.small),
                    std::min(640 * theme.scale, screen.y - 2 * theme.spacing.small)};
    const Vec2 corner =
        BeginTitledDialog(view, "###package-sheet", view.Say(_("Export for students")),
                          screen * 0.5F, {0.5F, 0.5F}, size);
    const Vec2 end = (screen + size) * 0.5F - Vec2{theme.spacing.large, theme.spacing.large};
    const float height = 32 * theme.scale;
    TextColumn column{view, corner, end.x - corner.x, theme.spacing.small};
    column.AddMutedParagraph(
        view.Say(_("Select lessons in the order in which students should take them. To add your "
                   "own, open it first. An HTML file opens anywhere, even offline. A SCORM "
                   "package reports one score to a learning platform.")));
    const Vec2 footer{corner.x, end.y - 2 * height - theme.spacing.small};
    DrawPackageCandidates(view, dialog, {column.cursor, {end.x, footer.y - theme.spacing.small}});
    {
        const FontScope font(view, FontKind::kRegular, theme.font_size.body);
        PositionNextField({footer, {end.x, footer.y + height}}, theme.font_size.body,
                          theme.spacing.small);
        ImGui::InputTextWithHint("###package-title", view.Say(_("Title (optional)")),
                                 dialog.title.data(), dialog.title.size());
        ImGui::PopStyleVar();
    }
    const bool enabled = !dialog.selected_ids.empty();
    const Vec2 button_size{(column.width - theme.spacing.small) / 2, height};
    const Vec2 first_corner{corner.x, end.y - height};
    if (TextButton(view, "###package-html", view.Say(_("Save HTML file")),
                   {first_corner, first_corner + button_size},
                   {.primary = enabled, .enabled = enabled}))
        PostPackage(view, dialog, false);
    if (TextButton(view, "###package-scorm", view.Say(_("Save SCORM package")),
                   {end - button_size, end}, {.primary = enabled, .enabled = enabled}))
        PostPackage(view, dialog, true);
    EndDialog();
}

void DrawQrCodeDialog(const View& view, Vec2 screen) {
    constexpr std::size_t kQuietZoneModules = 4;  // The margin that ISO/IEC 18004 requires.
    const Theme& theme = view.theme;
    const QrCode& code = view.ui.qr_code;
    const float title_height = theme.font_size.title + theme.spacing.medium;
    const float room = std::min(screen.x, screen.y - title_height) - 3 * theme.spacing.large;
    const auto module_count = static_cast<float>(code.width + 2 * kQuietZoneModules);
    // Modules of whole pixels have sharp edges.
    const float module_size = std::max(std::floor(room / module_count), 1.0F);
    const float side = module_size * module_count;
    const Vec2 size{side + 2 * theme.spacing.large, side + 2 * theme.spacing.large + title_height};
    const Vec2 at = BeginTitledDialog(view, "###qr-sheet", view.Say(_("Scan to open this moment")),
                                      screen * 0.5F, {0.5F, 0.5F}, size);
    const auto position = [&](std::size_t x, std::size_t y) {
        return ImVec2{std::round(at.x) + static_cast<float>(x) * module_size,
                      std::round(at.y) + static_cast<float>(y) * module_size};
    };
    // Dark on light in every theme, since some scanners do not read an inverted code.
    ImDrawList& list = *ImGui::GetWindowDrawList();
    const std::size_t far_edge = code.width + 2 * kQuietZoneModules;
    list.AddRectFilled(position(0, 0), position(far_edge, far_edge), IM_COL32_WHITE);
    for (std::size_t y = 0; y < code.width; ++y) {
        // One rectangle for each run keeps the largest code within a draw list's 65,536 vertices.
        for (std::size_t x = 0, start = 0; x <= code.width; ++x) {
            if (x < code.width && code.is_dark[y * code.width + x]) continue;
            if (start < x) {
                list.AddRectFilled(position(start + kQuietZoneModules, y + kQuietZoneModules),
                                   position(x + kQuietZoneModules, y + kQuietZoneModules + 1),
                                   IM_COL32_BLACK);
            }
            start = x + 1;
        }
    }
    EndDialog();
}

}  // namespace render::views
