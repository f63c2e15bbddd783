// Chooses what is HTML, assembles the parts of the page, and decides what is announced.
#include "render/html/html_page.h"

#include <algorithm>
#include <utility>

#include "raft/base/text.h"
#include "raft/explain/captions/state_caption.h"
#include "raft/explain/facts/fact_log.h"
#include "render/actions/actions.h"
#include "render/course/page_content.h"
#include "render/course/scrubber.h"
#include "render/dialogs/dialogs.h"
#include "render/panels/definitions.h"
#include "render/panels/panels.h"
#include "render/tools/tools.h"

namespace render::views {

namespace {

struct HtmlPageState {
    bool shows_text_view = false;  // To the eye. A screen reader always has it.
    float seconds_since_text_view = 0;
    float seconds_since_events = 0;
    std::size_t text_view_page = 0;  // The `Narration::page` that the text view was written for.
    float scrubber_fraction = 1;     // In the last frame in which it was rewound.
    std::size_t script_id = 0;
    raft::sim::EventId last_announced_event = 0;
    bool was_task = false;
    bool has_input = false;  // A control other than the scrubber was operated in this frame.
};

HtmlLayout LayoutOfPage(const View& view) {
    const Screen screen = view.screen();
    if (screen == Screen::kStart) return HtmlLayout::kStart;
    if (screen == Screen::kRun && view.ShowsPresenterView()) return HtmlLayout::kDrawn;
    if (screen == Screen::kRun) return view.InLesson() ? HtmlLayout::kLesson : HtmlLayout::kDrawn;
    // The other tools have pictures or a table that take the pointer and the keys.
    const bool has_only_forms = IsCourseScreen(screen) || screen == Screen::kRules ||
                                screen == Screen::kScenarios || screen == Screen::kModelChecker;
    return has_only_forms ? HtmlLayout::kPage : HtmlLayout::kDrawn;
}

bool IsAdvancing(const View& view) {
    return view.screen() == Screen::kRun &&
           view.app_state.narration.state == Narration::State::kAnimating;
}

// Returns whether events happen that no page describes.
bool ReportsEvents(const View& view) {
    return view.screen() == Screen::kRun && !IsOwnRun(view) &&
           (!view.InLessonOrSlide() || view.StudentHasControl());
}

// ---- Announcements ----

constexpr float kEventIntervalSeconds = 3;

// Returns whether the caption is announced instead of the events. During Play, it may change faster
// than speech can follow.
bool AnnouncesCaption(const View& view) {
    return !view.app_state.narration.is_shown() && !view.app_state.playing;
}

// Describes what has happened after `event`: while time runs, only the milestones.
std::vector<std::string> SentencesAfter(const View& view, raft::sim::EventId event) {
    std::vector<std::string> sentences;
    if (view.app_state.playing) {
        for (const raft::explain::Fact& milestone : MilestonesOf(view).past()) {
            if (milestone.event > event)
                sentences.push_back(view.translator.Say(DescribeFact(milestone).sentence));
        }
        return sentences;
    }
    for (const auto& line : view.app_state.recent_events.Lines(false, view.translator)) {
        // The texts of pages are events too.
        if (line.event.id > event && !std::holds_alternative<raft::sim::SayEvent>(line.event.body))
            sentences.push_back(line.sentence);
    }
    return sentences;
}

// Announces the events since the last call. Speech is slow, so a running cluster is summarized.
void AnnounceEvents(const View& view) {
    constexpr std::size_t kEventsMax = 3;
    auto& state = view.ViewState<HtmlPageState>();
    RecentEvents& recent_events = view.app_state.recent_events;
    state.seconds_since_events += ImGui::GetIO().DeltaTime;
    const bool is_same_script = std::exchange(state.script_id, view.ui.preferences_script_id) ==
                                view.ui.preferences_script_id;
    // Earlier pages describe the events that lead up to a task, but none describes its last ones.
    const bool is_task = view.app_state.narration.state == Narration::State::kTask;
    const bool was_task = std::exchange(state.was_task, is_task);
    const bool has_news = is_same_script && (was_task || (ReportsEvents(view) && !is_task)) &&
                          recent_events.last_event_id() > state.last_announced_event;
    if (has_news && is_task == was_task && view.app_state.playing &&
        state.seconds_since_events < kEventIntervalSeconds)
        return;
    const raft::sim::EventId last =
        std::exchange(state.last_announced_event, recent_events.last_event_id());
    if (!has_news || AnnouncesCaption(view) || !view.ui.caption_open) return;
    const std::vector<std::string> sentences = SentencesAfter(view, last);
    if (sentences.empty()) return;
    state.seconds_since_events = 0;
    const std::size_t first = sentences.size() - std::min(sentences.size(), kEventsMax);
    if (first > 0) AnnounceIfNew(view, view.Say(_("After several other events:")));
    for (std::size_t i = first; i < sentences.size(); ++i) AnnounceIfNew(view, sentences[i]);
}

// ---- Screens that are drawn ----

std::string PageTitle(const View& view) {
    if (view.screen() == Screen::kStart) return view.Say(_("See how Raft works"));
    if (view.screen() == Screen::kScenarios) return view.Say(_("Scenarios"));
    const std::string title = TopBarTitle(view);
    return title.empty() ? view.Say(_("Sandbox")) : title;
}

// Writes the text of a screen that the canvas shows completely.
void WriteDrawnScreen(const View& view, HtmlWriter& html) {
    const UiState& ui = view.ui;
    if (!ui.dialogs.empty() && !HasHtmlDialog(view)) {
        AddAnnounced(view, html, "p",
                     view.Say(_("This part of Raftarium has no text form. Escape closes it.")));
    }
    if (view.screen() != Screen::kRun) return;
    if (IsJobActive(view)) return WriteJobDialog(view, html);
    const Narration& narration = view.app_state.narration;
    if (!view.InLessonOrSlide()) {
        for (const std::string& status : StatusTexts(view)) AddAnnounced(view, html, "p", status);
    }
    if (narration.is_shown()) return WriteNarration(view, html);
    if (!view.app_state.notice.is_outdated)
        AnnounceIfNew(view, view.translator.Say(view.app_state.notice.text));
    for (const std::string& text : {CaptionText(view), DetailText(view)}) {
        html.Add("p", text);
        if (AnnouncesCaption(view) && !view.app_state.is_animating_step) AnnounceIfNew(view, text);
    }
    html.Add("p", ElapsedText(view));
    if (HasTimelineLanes(view))
        html.Add("p", view.translator.Say(raft::explain::DescribeWriteCount(view.cluster)));
}

// ---- The text view ----

void WriteRecentEvents(const View& view, HtmlWriter& html) {
    constexpr std::size_t kListedMax = 8;
    if (!ReportsEvents(view) || !html.Disclosure("events", view.Say(_("Recent events")))) return;
    const auto& lines = view.app_state.recent_events.Lines(false, view.translator);
    for (std::size_t i = lines.size() - std::min(lines.size(), kListedMax); i < lines.size(); ++i)
        html.AddItem(view.translator.Say(
            _("{time}: {event}"), {{"time", lines[i].time_text}, {"event", lines[i].sentence}}));
}

void UpdateTextView(const View& view, HtmlWriter& html, bool has_input) {
    constexpr float kIntervalSeconds = 0.5F;
    auto& state = view.ViewState<HtmlPageState>();
    state.seconds_since_text_view += ImGui::GetIO().DeltaTime;
    const bool shows_run = view.screen() == Screen::kRun;
    // Nobody can read a table that changes in every frame.
    const float fraction = view.app_state.scrubber.fraction;
    const bool is_scrubbed = view.app_state.scrubber.is_rewound &&
                             std::exchange(state.scrubber_fraction, fraction) != fraction;
    const std::size_t page = view.app_state.narration.page;
    const bool is_same_page = std::exchange(state.text_view_page, page) == page;
    if (shows_run && (view.app_state.playing || IsAdvancing(view) || is_scrubbed) && !has_input &&
        is_same_page && state.seconds_since_text_view < kIntervalSeconds) {
        view.ui.needs_another_frame = true;
        return;
    }
    state.seconds_since_text_view = 0;
    if (shows_run) {
        WritePicture(view, html);
        WriteActions(view, html);
        WriteRecentEvents(view, html);
    }
    view.ViewState<HtmlPage>().parts[HtmlPage::kTextView] = html.Take();
}

void WriteTextViewSwitch(const View& view, HtmlWriter& html) {
    bool& is_shown = view.ViewState<HtmlPageState>().shows_text_view;
    if (html.Button("text-view", view.Say(_("Text view")), {{"aria-pressed", AriaState(is_shown)}}))
        is_shown = !is_shown;
}

std::string RootClasses(const View& view) {
    constexpr std::array kLayouts{"drawn", "lesson", "start", "page"};
    constexpr std::array kThemes{" light", " dark", " projector"};

    return std::string(kLayouts.at(static_cast<std::size_t>(HtmlLayoutOf(view)))) +
           kThemes.at(static_cast<std::size_t>(view.ui.settings.theme)) +
           (IsPresenting(view.app_state.places) ? " presented" : "") +
           (IsAdvancing(view) ? " busy" : "") +
           (view.app_state.scrubber.is_rewound ? " rewound" : "") +
           (view.ViewState<HtmlPageState>().shows_text_view ? " shows-text" : "");
}

void WriteToast(const View& view, HtmlWriter& html) {
    AddAnnounced(view, html, "p", ToastText(view), "toast");
}

}  // namespace

void BeginHtmlPage(const View& view) {
    auto& page = view.ViewState<HtmlPage>();
    UiState& ui = view.ui;
    page.layout = HtmlLayout::kDrawn;
    if (!page.is_enabled || !view.shows_controls) return;
    bool& has_input = view.ViewState<HtmlPageState>().has_input;
    has_input = !page.input.key.empty() && page.input.key != kScrubberKey;
    // The answer to the previous input must be announced again if this one gets it too.
    if (has_input) std::erase(page.texts, std::exchange(ui.toast_text, {}));
    page.previous_texts = std::exchange(page.texts, {});
    page.forms.clear();
    page.parts[HtmlPage::kDialog].clear();
    // A recording has only the canvas.
    if (!page.keeps_drawn_layout && !ui.bare_layout && ui.recording_state == Recording::kOff)
        page.layout = LayoutOfPage(view);
}

void WriteHtmlPage(const View& view) {
    auto& page = view.ViewState<HtmlPage>();
    if (!page.is_enabled || !view.shows_controls) return;
    auto& state = view.ViewState<HtmlPageState>();
    const bool has_input = state.has_input;
    // While a link is being opened, the title would still be that of the previous script.
    if (view.app_state.job_cluster == nullptr) {
        const std::string title = PageTitle(view);
        if (page.parts[HtmlPage::kTitle] != title + " – Raftarium") AnnounceIfNew(view, title);
        page.parts[HtmlPage::kTitle] = title + " – Raftarium";
    }
    AnnounceEvents(view);
    // The result of the user's action does not wait for its turn.
    if (has_input) state.seconds_since_events = kEventIntervalSeconds;

    HtmlWriter html(page.input);
    WriteTopBar(view, html, PageTitle(view), [&] {
        if (page.layout == HtmlLayout::kLesson || page.layout == HtmlLayout::kDrawn)
            WriteTextViewSwitch(view, html);
    });
    if (const raft::LocalizedText& error = view.app_state.save_error; !error.empty()) {
        AddAnnounced(
            view, html, "p",
            view.translator.Say(raft::FormatText(_("Not saved: {error}"), {{"error", error}})),
            "unsaved");
    }
    page.parts[HtmlPage::kHeader] = html.Take();

    if (page.layout == HtmlLayout::kLesson) WriteNarration(view, html);
    if (page.layout == HtmlLayout::kDrawn) WriteDrawnScreen(view, html);
    html.Markup(page.forms);
    if (view.screen() == Screen::kRules) WriteRuleSheet(view, html);
    if (page.layout != HtmlLayout::kDrawn && ImGui::IsMouseClicked(ImGuiMouseButton_Left))
        view.ui.toast_text.clear();
    WriteToast(view, html);
    page.parts[HtmlPage::kContent] = html.Take();

    UpdateTextView(view, html, has_input);

    page.parts[HtmlPage::kClasses] = RootClasses(view);
    page.parts[HtmlPage::kTextSize] = std::to_string(view.ui.settings.user_ui_scale);
    page.parts[HtmlPage::kCanvasLabel] =
        view.Say(page.layout == HtmlLayout::kStart ? _("A live cluster of Raft servers")
                                                   : _("The picture. The text view describes it."));
}

void EndHtmlPage(const View& view) {
    auto& page = view.ViewState<HtmlPage>();
    if (!page.is_enabled || !view.shows_controls) return;
    page.input.key.clear();
    // The dialog may cover the toast, which often says why its button has failed.
    HtmlWriter html(page.input);
    if (!page.parts[HtmlPage::kDialog].empty())
        html.Add("p", ToastText(view), {{"class", "notice"}});
    page.parts[HtmlPage::kDialog] += html.Take();
}

}  // namespace render::views
