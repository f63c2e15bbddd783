// The dialogs that pass material on to a class: the export for students, and the QR code.
#include <algorithm>
#include <cmath>
#include <string>
#include <vector>

#include "raft/base/text.h"
#include "render/course/page_content.h"
#include "render/dialogs/dialogs.h"
#include "render/state/form.h"
#include "render/state/html_state.h"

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
    std::string title{};
    raft::LocalizedText problem{};  // Why nothing can be saved; empty if it can.
};

void PostPackage(const View& view, const PackageDialog& dialog, bool is_scorm) {
    Package package{.title = std::string(raft::Trim(dialog.title)), .is_scorm = is_scorm};
    for (const std::string& id : dialog.selected_ids) {
        for (const PackageDialog::Candidate& candidate : dialog.candidates) {
            if (candidate.script.id == id) package.scripts.push_back(candidate.script);
        }
    }
    view.PostIntent(ExportPackage{std::move(package)});
    view.ui.Close(Dialog::kPackage);
}

void DescribePackageDialog(Form& form) {
    const View& view = form.view;
    PackageDialog& dialog = view.ViewState<PackageDialog>();
    if (!dialog.problem.empty()) {
        form.Paragraph(view.translator.Say(_("Nothing can be exported yet: {reason}"),
                                           {{"reason", dialog.problem.In(view.ui.language)}}),
                       {.ink = Ink::kBad, .is_strong = true, .is_small = true});
    }
    form.Note(
        _("Select lessons in the order in which students should take them. To add your "
          "own, open it first. An HTML file opens anywhere, even offline. A SCORM "
          "package reports one score to a learning platform. Students must close it before they "
          "change devices, or they can lose answers."));
    std::vector<std::string>& ids = dialog.selected_ids;
    for (const auto& [script, title, lesson_number] : dialog.candidates) {
        std::string label = NumberedTitle(lesson_number, title.In(view.ui.language));
        const auto selected = std::ranges::find(ids, script.id);
        if (selected != ids.end()) label += " (" + std::to_string(selected - ids.begin() + 1) + ")";
        if (!form.Choice(ChoiceKind::kManyOf, label, selected != ids.end(),
                         {.has_own_line = true, .id = script.id}))
            continue;
        if (std::erase(ids, script.id) == 0) ids.push_back(script.id);
    }
    form.Footer();
    form.Field(_("Title (optional)"), dialog.title);
    const bool enabled = !ids.empty() && dialog.problem.empty();
    form.Actions({{"###package-scorm", _("Save SCORM package"),
                   [&] { PostPackage(view, dialog, true); }, enabled},
                  {"###package-html", _("Save HTML file"),
                   [&] { PostPackage(view, dialog, false); }, enabled}});
}

}  // namespace

void OpenPackageDialog(const View& view) {
    auto& candidates = view.ViewState<PackageDialog>().candidates;
    view.ui.Open(Dialog::kPackage);
    if (view.app_state.why_no_package)
        view.ViewState<PackageDialog>().problem = view.app_state.why_no_package();
    if (candidates.empty()) {
        for (const Scenario& lesson : view.app_state.scenarios) {
            if (!lesson.topic_id.empty())
                candidates.push_back({{.id = lesson.id}, lesson.title, lesson.lesson_number});
        }
    }
    const auto open_script = view.app_state.packaged_script();
    if (!open_script) return;
    const auto known = std::ranges::find_if(
        candidates, [&](const auto& candidate) { return candidate.script.id == open_script->id; });
    const PackageDialog::Candidate candidate{*open_script, view.app_state.title,
                                             view.app_state.narration.lesson_number};
    if (known == candidates.end()) {
        candidates.insert(candidates.begin(), candidate);
    } else {
        *known = candidate;
    }
}

void DrawPackageDialog(const View& view, Vec2 /*screen*/) {
    ShowDialog(view, {.id = "###package-sheet", .title = _("Export for students"), .height = 580},
               DescribePackageDialog);
}

void DrawQrCodeDialog(const View& view, Vec2 screen) {
    constexpr std::size_t kQuietZoneModules = 4;  // The margin that ISO/IEC 18004 requires.
    const Theme& theme = view.theme;
    const QrCode& code = view.ui.qr_code;
    const float title_height = theme.font_size.title + theme.spacing.medium;
    const float room = std::min(screen.x, screen.y - title_height) -
                       2 * (theme.spacing.large + theme.spacing.small);
    const auto module_count = static_cast<float>(code.width + 2 * kQuietZoneModules);
    // The canvas of an HTML lesson is too small for a long link. app/web/html.js enlarges the form.
    const bool is_form = view.ViewState<HtmlPage>().has_dialog;
    // Modules of whole pixels have sharp edges.
    const float module_size = is_form ? 1 : std::max(std::floor(room / module_count), 1.0F);
    const float side = module_size * module_count;
    const auto draw = [&](Canvas& canvas, const Rect& box) {
        const auto position = [&](std::size_t x, std::size_t y) {
            return Vec2{std::round(box.min.x) + static_cast<float>(x) * module_size,
                        std::round(box.min.y) + static_cast<float>(y) * module_size};
        };
        // Dark on light in every theme, since some scanners do not read an inverted code.
        const std::size_t far_edge = code.width + 2 * kQuietZoneModules;
        canvas.FillRect({position(0, 0), position(far_edge, far_edge)}, 0, {255, 255, 255, 255});
        for (std::size_t y = 0; y < code.width; ++y) {
            // One rectangle for each run keeps the largest code within a draw list's 65,536
            // vertices.
            for (std::size_t x = 0, start = 0; x <= code.width; ++x) {
                if (x < code.width && code.is_dark[y * code.width + x]) continue;
                if (start < x) {
                    canvas.FillRect({position(start + kQuietZoneModules, y + kQuietZoneModules),
                                     position(x + kQuietZoneModules, y + kQuietZoneModules + 1)},
                                    0, {0, 0, 0, 255});
                }
                start = x + 1;
            }
        }
    };
    const MsgId title = _("Scan to open this moment");
    if (is_form) {
        return ShowDialog(view, {"###qr-sheet", title}, [&](Form& form) {
            form.Picture({{side, side}, _("QR code"), draw});
        });
    }
    const Rect box = BeginTitledDialog(view, "###qr-sheet", view.Say(title), {side, side});
    ImguiCanvas canvas = WindowCanvas(view);
    draw(canvas, box);
    EndDialog();
}

}  // namespace render::views
