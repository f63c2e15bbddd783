// The job dialog: the progress and the Cancel button of a long simulation.
#include <string>

#include "render/actions/actions.h"
#include "render/dialogs/dialogs.h"
#include "render/state/html_state.h"

namespace render::views {

namespace {

std::string TitleOfWork(const View& view) {
    const raft::LocalizedText& description = view.app_state.job_status.description;
    return view.translator.Say(description.empty() ? raft::LocalizedText(_("Resuming your run"))
                                                   : description);
}

std::string DetailOfWork(const View& view) {
    const JobStatus& status = view.app_state.job_status;
    const raft::sim::Cluster& job_cluster = *view.app_state.job_cluster;
    return view.translator.Say(status.target_time > 0
                                   ? _("Simulated {time} of {until} ({events} events)")
                                   : _("Simulated {time} ({events} events)"),
                               {{"events", GroupDigits(job_cluster.last_event())},
                                {"time", TimeText(job_cluster.now())},
                                {"until", TimeText(status.target_time)}});
}

}  // namespace

void WriteJobDialog(const View& view, HtmlWriter& html) {
    view.ui.needs_another_frame = true;
    AddAnnounced(view, html, "h2", TitleOfWork(view));
    html.Add("p", DetailOfWork(view));
    if (html.Button("close", view.Say(_("Cancel")))) view.PostIntent(CancelJob{});
}

void DrawJobDialog(const View& view, Vec2 /*screen*/) {
    if (!IsJobActive(view)) return;
    const Theme& theme = view.theme;
    view.ui.needs_another_frame = true;
    const std::string detail = DetailOfWork(view);
    const float font_size = theme.font_size.body;
    const float width = DialogContentWidth(view, 430);
    const float bar_height = 10 * theme.scale;
    const float height = bar_height + theme.spacing.medium + DialogButtonsHeight(theme) +
                         WrappedHeight(view, detail, FontKind::kRegular, font_size, width);
    Rect content = BeginTitledDialog(view, "###work-sheet", TitleOfWork(view), {width, height},
                                     {DialogStyle::Kind::kQuestion});
    DrawProgress(view, {content.min, content.min + Vec2{width, bar_height}},
                 view.app_state.job_progress);
    DrawWrappedText(view, content.min + Vec2{0, bar_height + theme.spacing.medium}, detail,
                    FontKind::kRegular, font_size, theme.text, width);
    DrawDialogButtons(view, content,
                      {{"###end-work", _("Cancel"), [&] { view.PostIntent(CancelJob{}); }}});
    EndDialog();
}

}  // namespace render::views
