// Fills in the style of the picture, with one function for each place where it is drawn.
// Several can apply, in the order of this file: a slide is also a lesson, and may be a figure.
#include "render/state/picture_style.h"

#include <algorithm>
#include <cmath>

#include "raft/sim/commands/figure_commands.h"
#include "render/state/view.h"
#include "render/state/view_kinds.h"

namespace render::views {

namespace {

using raft::sim::ScreenPart;

// Lessons hide the parts that they have not introduced, and the cluster may not know a part. Cards
// for state machines, disks and sessions are drawn only if the script or the user asks for them.
// A page can also ask for a mark with `about`. Marks that it has not asked for could answer its
// question.
bool HasPart(const View& view, ScreenPart part) {
    using enum ScreenPart;
    // A figure without terms still has those of its entries; see `AdaptToFigure`.
    if (view.figure_panel != nullptr && part != kTerms &&
        std::ranges::count(view.figure_panel->omitted_parts, part) > 0)
        return false;
    if ((part == kVotes || part == kDisks) && !view.cluster.Knows(Knowledge::kInternals))
        return false;
    if ((part == kTimers || part == kProgress) &&
        !view.cluster.Knows(Knowledge::kTimersAndProgress))
        return false;
    const auto& parts = view.app_state.narration.visible_parts;
    const bool is_mark = part >= kTally;
    const bool is_requested = (parts && std::ranges::count(*parts, part) > 0) ||
                              (is_mark && view.app_state.narration.IsAbout(part));
    if (is_mark && view.IsQuestionOpen()) return is_requested;
    if (part == kValues) return is_requested || view.ui.show_state_machines;
    if (part == kDisks) return is_requested || view.ui.show_disks;
    if (part == kCommit && view.app_state.narration.asks_about_commit) return is_requested;
    if (part == kCommitted) return view.figure_panel != nullptr && !view.figure_panel->is_slide;
    if (part == kSessions) return is_requested;
    return is_requested || !parts || !view.InLessonOrSlide();
}

// A script's own groups take the place of the areas.
bool HasGroup(std::span<const raft::sim::Annotation* const> annotations) {
    return std::ranges::count(annotations, raft::sim::Annotation::Kind::kGroup,
                              &raft::sim::Annotation::kind) > 0;
}

// A page that points at something has chosen its subject, and a highlight could answer a question.
bool HighlightsChanges(const View& view) {
    const Narration& page = view.app_state.narration;
    return &view.cluster == &view.app_state.history.cluster() &&
           view.app_state.annotations.empty() && page.highlighted_targets.entries.empty() &&
           !view.IsQuestionOpen() && !page.played_server;
}

PictureStyle SandboxStyle(const View& view, bool is_phone) {
    const UiState& ui = view.ui;
    const FontSizes& fonts = view.theme.font_size;
    const Narration& page = view.app_state.narration;
    PictureStyle style{.settings = view.app_state.figure_settings};
    for (unsigned part = 0; part <= static_cast<unsigned>(ScreenPart::kCheck); ++part)
        style.parts |= HasPart(view, static_cast<ScreenPart>(part)) ? 1U << part : 0U;
    style.shows_stale_leaders = style.Shows(ScreenPart::kMajorities);
    style.shows_majorities = style.shows_stale_leaders && view.cluster.Knows(Knowledge::kInternals);
    style.counts_copies = style.Shows(ScreenPart::kTally);
    // While time runs, a message must not vanish without a reason.
    style.shows_lost_messages = style.Shows(ScreenPart::kLost) || view.app_state.playing;
    style.shows_areas = !HasGroup(view.app_state.annotations);
    style.shows_brief_marks = !view.InPlay();
    style.shows_all_checks = !view.HidesDetails();
    // A round has many messages, and its caption is about all of them.
    style.shows_focused_message = view.app_state.step == nullptr || view.ShowsPageText() ||
                                  view.app_state.step_size == raft::sim::StepSize::kInput;
    // While time runs, a message that made way for another would jump, and so would its name.
    style.spreads_messages = !view.app_state.playing && !view.app_state.is_animating_step &&
                             page.state != Narration::State::kAnimating;
    style.names_messages = style.spreads_messages && style.Shows(ScreenPart::kTerms);
    if (HighlightsChanges(view)) style.earlier_cluster = view.app_state.earlier_cluster;
    // Where the logs are a tab, the cluster must not change with the tab.
    const bool has_logs_tab = ui.layout.is_compact && ui.side_panels_open && !ui.bare_layout;
    const bool has_logs =
        view.screen() == Screen::kRun && (Shows(ui, ViewById("logs")) || has_logs_tab);
    style.logs_show_state_machines = has_logs && !view.cluster.is_draw_only();
    // A phone's logs have room for the tally of only one server, and only if all rows still fit.
    const auto counts = [](const raft::sim::Server& server) {
        return server.up() && server.node().role() != raft::Role::kFollower;
    };
    const float height_with_tally =
        (1.4F * static_cast<float>(view.cluster.servers().size()) + 6.5F) * fonts.tiny;
    const bool are_logs_full =
        is_phone && (std::ranges::count_if(view.cluster.servers(), counts) > 1 ||
                     (has_logs_tab && ui.layout.tabbed_panel.height() < height_with_tally));
    if (has_logs && !are_logs_full) style.tally_place = TallyPlace::kLogs;
    style.keeps_clients_of_earlier_pages =
        !HasLessonLayout(page.kind) || page.IsAbout(ScreenPart::kClients);
    style.log_background = view.theme.panel_fill;
    style.titled_log_area = ui.layout.logs;
    style.shows_progress = ui.picture.logs_show_progress;
    style.prefers_large_discs = ui.settings.theme == ThemeKind::kProjector;
    // The projector theme's larger scale would only cost detail, since the area stays the same.
    style.ring_scale =
        style.prefers_large_discs ? std::min(ui.scale, view.theme.scale) : view.theme.scale;
    style.ring_font_min = std::round(style.prefers_large_discs ? fonts.tiny : fonts.small);
    style.ring_font_max = std::round(fonts.clock);
    style.log_font_size = fonts.tiny;
    style.has_small_annotations = is_phone;
    style.glides = !ui.settings.reduced_motion && !ui.is_screenshot;
    if (UsesCustomPositions(ui, view.cluster.initial_membership().server_count()))
        style.server_positions = ui.settings.custom_server_positions;
    style.is_why_not_open = ui.why_not_goal.has_value();
    style.is_legend_open = ui.IsOpen(Dialog::kLegend);
    style.is_touch_input = ui.is_touch_input;
    return style;
}

// Also for any other picture without controls.
void AdaptToVideo(PictureStyle& style) {
    style.shows_controls = style.shows_modes = false;
    style.shows_bug_banner = true;  // There is no top bar to name the bugs.
    style.can_drag = false;         // Nothing could undo a drag.
}

bool LessonLogsFitTallies(const PictureStyle& style, const View& view, bool is_phone) {
    if (view.app_state.narration.kind == RunKind::kInset) return false;  // Its logs are narrow.
    const std::size_t row_count = view.cluster.servers().size();
    if (!is_phone || !style.Shows(ScreenPart::kRing) || row_count <= 3) return true;
    // More rows must become lower for a tally. That is worth it only for the two tallies of a joint
    // configuration, which have no room beside a server.
    const auto leader = view.cluster.leader();
    return leader && view.cluster.server(*leader).node().configuration().joint() && row_count <= 5;
}

// Also for a slide, and for the start page.
void AdaptToLesson(PictureStyle& style, const View& view, bool is_phone) {
    using enum ScreenPart;
    const Theme& theme = view.theme;
    // The lesson has its own banner, and no caption that would explain other marks.
    style.shows_bug_banner = style.shows_modes = false;
    // On a page, a slow link is mere staging. In a side run, it explains what happens.
    style.shows_link_notes = view.app_state.narration.has_left_page();
    // The cards of a server that the student plays take the place of the logs.
    const bool has_logs = style.Shows(kLogs) && !view.app_state.narration.played_server;
    style.tally_place = has_logs && LessonLogsFitTallies(style, view, is_phone)
                            ? TallyPlace::kLogs
                            : TallyPlace::kServers;
    // A session table is part of the state machine, and only a card has room for it.
    style.logs_show_state_machines = style.Shows(kValues) && has_logs && !style.Shows(kSessions);
    style.shows_progress = false;
    // With full names, the table has room for the vote or for the log, but not for both.
    style.abbreviates_disk_table = style.Shows(kLogs) && style.Shows(kVotes);
    // The text may refer to any of these.
    style.lists_finished_requests = true;
    style.shows_all_checks = true;
    // A page stops the messages wherever they are, and they should not jump when it does.
    style.spreads_messages = !view.InPlay();
    style.log_background = theme.stage_fill;
    style.titled_log_area = {};
    style.stretches_entries = true;
    style.log_font_size = std::round(theme.font_size.small * LessonMagnification(view));
    // A note names the subject of the page, so it is as large as the page's text.
    if (WindowSize().x >= kWideWindowWidth * theme.scale && !NeedsLargeTextLayout(view))
        style.annotation_font_size = theme.font_size.title * 1.15F * LessonMagnification(view);
    style.glides_on_resize = true;  // It is the page's text that resizes the picture.
    style.shows_detail_links = false;
    style.can_be_explored = false;
    style.server_positions.clear();
    const Narration& page = view.app_state.narration;
    style.can_drag =
        page.state != Narration::State::kTask || page.TaskAllows("cut") || page.TaskAllows("drop");
    style.explains_why_not = false;  // That would give the answers away.
    style.accepts_actions = view.AcceptsActions();
}

// For Present mode and videos, which a class must be able to read from the back.
void AdaptToProjector(PictureStyle& style, const View& view) {
    const FontSizes& fonts = view.theme.font_size;
    const Vec2 window = WindowSize();
    style.log_font_size =
        std::max(fonts.tiny, std::ceil(std::min(window.y, window.x * 0.75F) / 40));
    style.has_large_entries = true;
    style.titled_log_area = {};
    style.shows_detail_links = false;
    if (view.InLessonOrSlide()) return;
    style.ring_font_min = style.ring_font_max =
        std::max(fonts.body, std::ceil(std::min(window.x, window.y) * 0.028F));
    style.keeps_ring_font = style.shows_bug_banner = true;
}

void AdaptToFigure(PictureStyle& style, const View& view, const PanelRequest& panel) {
    const float font_size = view.theme.font_size.tiny;
    style.settings = panel.settings;
    style.time_range = {panel.start_time, panel.end_time, panel.has_explicit_start};
    style.shared_log_columns = &view.report->log_columns;
    style.shows_key = panel.shows_legend;
    style.hides_server_terms = std::ranges::count(panel.omitted_parts, ScreenPart::kTerms) > 0;
    style.shows_areas = style.shows_areas && !HasGroup(panel.annotations);
    // The script's own marks take the place of those that would compete with them.
    if (!panel.annotations.empty()) style.earlier_cluster = nullptr;
    style.tally_place = panel.tally_place;
    // A figure shows one instant, and has no caption for an earlier event.
    style.shows_selection = false;
    style.shows_all_checks = style.is_still = true;
    // These change with each event, but an annotation may point at a lost message.
    style.counts_copies &=
        !panel.has_logs || (panel.annotations.empty() && (panel.is_slide || !panel.hides_focus));
    style.shows_disk_writes = !panel.hides_focus || style.Shows(ScreenPart::kDisks);
    style.shows_lost_messages &= !panel.hides_focus || !panel.annotations.empty();
    style.shows_focused_message = !view.OnSlide();  // A slide has no line for its fields.
    style.spreads_messages = !view.InPlay();
    style.counts_omitted_labels = false;
    style.logs_show_state_machines =
        panel.has_logs && style.Shows(ScreenPart::kValues) && !style.Shows(ScreenPart::kSessions);
    style.ring_font_min = style.ring_font_max = panel.is_slide ? std::ceil(font_size) : font_size;
    style.keeps_ring_font = true;
    if (panel.is_slide) return;
    // In print, the clients' cards say enough, and the text around the figure may refer to them.
    style.shows_client_messages = false;
    style.lists_finished_requests = true;
    if (std::ranges::count(panel.omitted_parts, ScreenPart::kLegend) == 0) return;
    style.labels_in_place = true;
    style.earlier_cluster = nullptr;
    style.shows_key = style.shows_areas = style.shows_link_notes = false;
    style.shows_bug_banner = style.shows_lost_messages = style.counts_copies = false;
}

}  // namespace

PictureSubject PictureSubjectOf(const View& view) {
    const AppState& state = view.app_state;
    const Narration& page = state.narration;
    const bool is_export = view.figure_panel != nullptr ||
                           (view.ui.bare_layout && !view.ui.bare_layout->is_interactive);
    const bool requests_action = page.requested_action && !is_export && !state.scrubber.is_rewound;
    const bool takes_clicks = page.state == Narration::State::kQuestion;
    const bool is_inset = view.run_layout() == RunLayout::kInset;
    return {.is_playing = state.playing,
            .fixed_speed = state.playing && state.speed.is_fixed ? state.speed.factor : 0,
            .is_animating_step = state.is_animating_step,
            .step = state.step,
            .step_size = state.step_size,
            .focused_event = HasPart(view, ScreenPart::kCheck) ? state.focused_event : nullptr,
            .named_entries = state.step != nullptr ? state.step->entries
                             : view.InPlay()       ? state.latest_milestone->entries()
                                                   : raft::explain::IndexRange{},
            .is_staged = page.state != Narration::State::kInactive || is_inset,
            .has_page_text = page.is_shown() || is_inset,
            .has_unseen_future = page.has_unseen_future,
            .annotations =
                view.figure_panel != nullptr ? view.figure_panel->annotations : state.annotations,
            .highlighted_targets = page.highlighted_targets,
            .asks_for_progress = page.visible_parts &&
                                 std::ranges::count(*page.visible_parts, ScreenPart::kProgress) > 0,
            .example_parts = page.example_parts,
            // An answered client leaves before the next election, whose votes need its room on a
            // phone.
            .past_until =
                is_inset ? view.cluster.now() - 100 * raft::kMillisecond : page.previous_page_time,
            .first_shown_request_time = page.first_shown_request_time,
            .requested_action = requests_action ? &*page.requested_action : nullptr,
            .is_question_open = view.IsQuestionOpen(),
            .asks_about_commit = page.asks_about_commit,
            .takes_clicks = takes_clicks,
            .asks_for_target = takes_clicks && page.choices.empty(),
            .answer_kinds = page.answer_target_kinds,
            .picked_targets = page.selected_targets,
            .wrong_targets = page.wrong_targets,
            .played_server = page.played_server,
            .message_id = page.message_id};
}

PictureStyle PictureStyleOf(const View& view) {
    const bool is_phone = IsPhoneWidth(WindowSize().x, view.theme.scale);
    PictureStyle style = SandboxStyle(view, is_phone);
    if (!view.shows_controls) AdaptToVideo(style);
    if (view.HasSimplePicture()) AdaptToLesson(style, view, is_phone);
    style.is_for_newcomers = view.OnSlide();
    if (view.place().in_present_mode || view.ui.bare_layout) AdaptToProjector(style, view);
    if (view.figure_panel != nullptr) AdaptToFigure(style, view, *view.figure_panel);
    return style;
}

}  // namespace render::views
