// The start page, with a live cluster and the ways into the program; the pages of scenarios and of
// what the student has learned; and the dialog that lists recent work.
#include <algorithm>
#include <cmath>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <variant>
#include <vector>

#include "raft/base/text.h"
#include "raft/course/catalog/scenario.h"
#include "raft/course/practice/practice.h"
#include "raft/course/practice/review.h"
#include "raft/sim/commands/fault_commands.h"
#include "raft/sim/commands/lesson_commands.h"
#include "raft/sim/history/script_runner.h"
#include "render/actions/actions.h"
#include "render/actions/context_menu.h"
#include "render/actions/narration_actions.h"
#include "render/course/course.h"
#include "render/course/page_content.h"
#include "render/course/search.h"
#include "render/panels/panels.h"
#include "render/picture/picture.h"
#include "render/picture/ring/ring_scene.h"
#include "render/state/form.h"
#include "render/state/html_state.h"
#include "render/state/layout.h"
#include "render/widgets/display_list.h"

namespace render::views {

namespace {

// ---- Lessons, scenarios and exercises ----

void OpenAndClose(const View& view, const OpenScenario& request) {
    view.ui.dialogs.clear();
    if (view.screen() == Screen::kScenarios) view.PostIntent(Return{});
    // For a run on top, the screen stays, so that it is the one to return to.
    if (!request.is_on_top) {
        view.ViewState<LectureOrigin>() = {request.path, view.screen()};
        view.Open(Screen::kRun);
    }
    view.PostIntent(request);
}

// Returns whether a lesson was finished, a challenge solved, or a scenario opened.
bool IsDone(const View& view, const Scenario& scenario) {
    return view.ui.progress.completed_ids.contains(scenario.id);
}

bool IsBegun(const View& view, const Scenario& lesson) {
    const auto place = view.ui.progress.PlaceIn(lesson.id);
    return place.is_in_course && place.page > 1;
}

FormRow TitleRowOf(const View& view, const Scenario& scenario) {
    const bool is_done = IsDone(view, scenario);
    return {.title =
                NumberedTitle(scenario.lesson_number, scenario.title.In(view.ui.settings.language)),
            .icon = is_done ? std::optional(Icon::kCheck) : std::nullopt,
            .id = scenario.id};
}

// Returns the title, with whether the lesson is new, begun or done.
FormRow ProgressRowOf(const View& view, const Scenario& scenario) {
    FormRow row = TitleRowOf(view, scenario);
    row.ink = Ink::kMuted;
    if (IsDone(view, scenario)) return row;
    if (scenario.is_core) row.tag = _("Core");
    if (IsBegun(view, scenario)) row.tag = _("Begun");
    return row;
}

// Adds a title with its description. A click opens the scenario.
void DescribeScenario(Form& form, const Scenario& scenario) {
    const View& view = form.view;
    FormRow row = ProgressRowOf(view, scenario);
    row.text = scenario.description;
    row.is_current = scenario.id == view.app_state.script_path_or_id;
    // A lecture is no visit, and neither is a lesson that is begun from the start page.
    const bool is_visit = view.screen() == Screen::kScenarios && !scenario.IsBuiltInLecture();
    if (form.Row(row)) OpenAndClose(view, {.path = scenario.id, .is_on_top = is_visit});
}

// Opens the result's lesson or scenario, or starts typing its command in the palette.
void OpenResult(const View& view, const SearchResult& result) {
    using Kind = SearchResult::Kind;
    const bool is_visit = (result.kind != Kind::kLesson || view.screen() == Screen::kScenarios) &&
                          !result.is_whole_lecture();
    if (result.scenario != nullptr)
        OpenAndClose(view, {.path = result.scenario->id,
                            .script_line = result.script_line,
                            .is_on_top = is_visit});
    if (result.changed_rules) {
        view.PostIntent(ShowRules{*result.changed_rules});
    } else if (result.action != nullptr) {
        Perform(view, *result.action);
    }
    if (result.kind == Kind::kCommand) {
        view.Open(Screen::kRun);
        view.PostIntent(Explain{"help " + result.title.In(view.ui.settings.language)});
    }
}

void DescribeResult(Form& form, const SearchResult& result) {
    FormRow row{.title = result.title};
    if (result.scenario != nullptr) {
        const FormRow scenario_row = TitleRowOf(form.view, *result.scenario);
        if (result.is_script()) {
            row = scenario_row;
        } else {
            row.link = raft::FormatText(_("See: {title}"), {{"title", scenario_row.title}});
        }
    }
    row.text = result.text;
    row.tag = LabelOf(result);
    if (form.Row(row)) OpenResult(form.view, result);
}

// Adds the search field and its results. Returns false if there are no search terms.
bool DescribeSearch(Form& form, std::string& query) {
    const View& view = form.view;
    const bool lists_scenarios = view.screen() == Screen::kScenarios;
    form.NewLine();
    // Among the scenarios, typing searches at once, but an on-screen keyboard would cover them.
    form.Field(_("Search"), query,
               {.width = query.empty() ? -1.0F : -64.0F,
                .hint = _("Search: lease, Figure 8, or a whole question"),
                .is_search = true,
                .takes_focus = lists_scenarios && form.is_new() && !view.ui.is_touch_input});
    if (!query.empty() && form.Button(_("Clear", "a table"), {.is_link = true})) query.clear();
    form.NewLine();
    if (raft::Trim(query).empty()) return false;
    std::vector<SearchResult> results = SearchResults(view, query);
    // Any other action needs the cluster, which this page covers.
    std::erase_if(results, [](const SearchResult& result) {
        return result.action != nullptr && result.action->id != Action::kRules;
    });
    // There, a scenario whose title is the query comes before a lesson on its subject.
    std::stable_partition(results.begin(), results.end(), [&](const SearchResult& result) {
        return lists_scenarios && result.kind == SearchResult::Kind::kScenario &&
               raft::EqualsIgnoreCase(result.title.In(view.ui.settings.language),
                                      raft::Trim(query));
    });
    form.Paragraph(results.empty()
                       ? view.Say(_("No results."))
                       : view.translator.Count(results.size(), _("{n} result"), _("{n} results")),
                   {.ink = Ink::kMuted, .is_small = true, .is_announced = true});
    for (const SearchResult& result : results) DescribeResult(form, result);
    if (!results.empty() && form.Entered()) OpenResult(view, results.front());
    return true;
}

// ---- The featured scenarios ----

struct FeaturedScenario {
    const char* id = "";
    int pictured_text = 1;    // Its picture shows the cluster at this text of the script, from 1.
    bool shows_logs = false;  // Instead of the servers.
};

constexpr FeaturedScenario kFeaturedScenarios[] = {
    {"first-election", 2},    {"leader-crash", 5},       {"split-vote", 2},
    {"replication", 4, true}, {"minority-partition", 3}, {"log-repair-naive", 2, true},
    {"figure-8", 4, true},    {"stale-read", 6},         {"leader-lease", 4},
    {"snapshot", 5, true},    {"joint-consensus", 3},    {"symptom-partial-partition", 2}};

// The pictures are laid out at this size, and then scaled to their cards.
constexpr Vec2 kFeaturedPictureSize{500, 320};

// Runs the scenario up to its pictured text, and records the picture of its cluster.
std::shared_ptr<const DisplayList> PictureOf(const View& view, const Scenario& scenario,
                                             const FeaturedScenario& featured) {
    using Stop = raft::sim::ScriptRunner::Stop;
    raft::sim::History history;
    raft::sim::ScriptRunner runner(
        std::get<raft::sim::Script>(raft::sim::ParseScript(scenario.script_text)));
    for (int text = featured.pictured_text; text > 0 && !runner.finished(history);)
        text -= runner.RunSlice(history, /*stop_at_narration=*/true) == Stop::kNarrated ? 1 : 0;
    RecentEvents no_events;
    const AppState app_state{.history = history, .recent_events = no_events};
    UiState ui{
        .settings = {.theme = view.ui.settings.theme, .language = view.ui.settings.language}};
    const Theme theme = UnscaledTheme(ui.settings.theme);
    std::vector<Intent> intents;
    View small_view{{.theme = theme, .fonts = view.fonts, .shows_controls = false},
                    history.cluster(),
                    app_state,
                    Translator(ui.settings.language),
                    ui,
                    intents};
    // Labels would be too small to read.
    small_view.style.parts = 0;
    for (const auto part : {raft::sim::ScreenPart::kRing, raft::sim::ScreenPart::kLinks,
                            raft::sim::ScreenPart::kTimers})
        small_view.style.parts |= 1U << static_cast<unsigned>(part);
    small_view.style.shows_link_notes = small_view.style.shows_modes = false;
    small_view.style.counts_omitted_labels = small_view.style.shows_majorities = false;
    small_view.style.names_messages = small_view.style.shows_stale_leaders = false;
    small_view.style.prefers_large_discs = true;
    ImguiCanvas metrics = WindowCanvas(view);
    const auto picture = std::make_shared<DisplayList>(metrics);
    if (featured.shows_logs) {
        small_view.style.parts |= 1U << static_cast<unsigned>(raft::sim::ScreenPart::kTerms);
        small_view.style.stretches_entries = true;
        small_view.style.log_font_size = theme.font_size.title;
        DrawStillLogs(small_view, *picture, {{}, kFeaturedPictureSize});
        return picture;
    }
    const RingScene scene = RingSceneOf(small_view, *picture, {{}, kFeaturedPictureSize});
    PaintCluster(small_view, *picture, scene);
    PaintMessages(small_view, *picture, scene);
    return picture;
}

// Adds a grid of cards, each with a picture and a title.
void DescribeFeaturedScenarios(Form& form) {
    struct Pictures {
        std::map<std::tuple<std::string, ThemeKind, Language>, std::shared_ptr<const DisplayList>>
            all{};
    };
    const View& view = form.view;
    const Theme& theme = view.theme;
    const float width = form.room().x;
    const float columns = width > 700 * theme.scale ? 4 : width > 480 * theme.scale ? 3 : 2;
    const float scale =
        ((width + theme.spacing.small) / columns - theme.spacing.small) / kFeaturedPictureSize.x;
    for (const FeaturedScenario& featured : kFeaturedScenarios) {
        const auto scenario =
            std::ranges::find(view.app_state.scenarios, featured.id, &Scenario::id);
        if (scenario == view.app_state.scenarios.end()) continue;
        const auto draw = [&](Canvas& canvas, const Rect& box) {
            auto& picture =
                view.ViewState<Pictures>()
                    .all[{featured.id, view.ui.settings.theme, view.ui.settings.language}];
            if (picture == nullptr) picture = PictureOf(view, *scenario, featured);
            canvas.FillRect(box, theme.corner_radius, theme.stage_fill);
            picture->DrawOn(canvas, box.min, scale);
        };
        if (form.Picture({.size = kFeaturedPictureSize * scale,
                          .description = scenario->title,
                          .draw = draw,
                          .is_button = true,
                          .is_constant = true}))
            OpenAndClose(view, {.path = featured.id, .is_on_top = true});
    }
}

// ---- Questions, lessons and exercises ----

void DescribeFaq(Form& form) {
    for (const raft::course::FaqSection& section : raft::course::Faq()) {
        if (!form.BeginFold({.title = section.title,
                             .tag = std::to_string(section.entries.size()),
                             .id = "faq " + section.title.english()}))
            continue;
        for (const raft::course::FaqEntry& entry : section.entries)
            DescribeResult(form, ResultFor(entry, form.view.app_state.scenarios));
        form.EndFold();
    }
}

// Adds the heading of `topic` with the student's progress, and a line for each of its lessons.
void DescribeChapter(Form& form, const raft::course::LessonTopic& topic,
                     const Scenario* next_lesson) {
    const View& view = form.view;
    std::size_t lesson_count = 0;
    std::size_t done_count = 0;
    for (const Scenario& lesson : view.app_state.scenarios) {
        if (lesson.topic_id != topic.id || !lesson.InCourse()) continue;
        lesson_count += 1;
        done_count += IsDone(view, lesson) ? 1 : 0;
    }
    if (lesson_count == 0) return;
    form.DrawnArea(view.theme.spacing.small);
    form.Heading(topic.title, HeadingLevel::kMinor,
                 done_count == 0 ? FormText(topic.paper_section)
                                 : raft::FormatText(_("{done} of {all} done"),
                                                    {{"done", done_count}, {"all", lesson_count}}));
    for (const Scenario& lesson : view.app_state.scenarios) {
        if (lesson.topic_id != topic.id) continue;
        FormRow row = ProgressRowOf(view, lesson);
        row.is_compact = true;
        row.is_current = &lesson == next_lesson;
        if (!row.icon) row.icon = row.is_current ? Icon::kPlay : Icon::kCircle;
        if (form.Row(row)) OpenAndClose(view, {lesson.id});
        form.DrawnArea(view.theme.spacing.tight);
    }
}

void DescribeExercises(Form& form) {
    std::vector<raft::course::ExerciseSpec> specs;
    for (std::size_t i = 0; i < raft::course::kExerciseCount; ++i)
        specs.push_back(RowOf(static_cast<raft::course::Exercise>(i)));
    // In the order of the course. The kind that has no lesson comes last.
    const auto& scenarios = form.view.app_state.scenarios;
    std::ranges::stable_sort(specs, {}, [&](const raft::course::ExerciseSpec& spec) {
        return std::ranges::find_if(scenarios, [&](const Scenario& lesson) {
            return lesson.InCourse() && lesson.lesson_number == spec.lesson_number;
        });
    });
    for (const raft::course::ExerciseSpec& spec : specs) {
        const std::string number = spec.lesson_number;
        FormRow row{.title = spec.title, .ink = Ink::kMuted, .is_compact = true};
        if (!number.empty()) row.tag = raft::FormatText(_("Lesson {n}"), {{"n", number}});
        if (form.Row(row)) OpenAndClose(form.view, {std::string(kPracticePrefix) + spec.id});
    }
}

void DescribeChallenges(Form& form) {
    const View& view = form.view;
    const auto topic = std::ranges::find(view.app_state.topics, raft::course::kChallengeTopicLetter,
                                         &Topic::code_letter);
    if (topic == view.app_state.topics.end()) return;
    for (std::size_t i = 0; i < topic->scenario_indexes.size(); ++i) {
        const Scenario& challenge = view.app_state.scenarios[topic->scenario_indexes[i]];
        FormRow row = ProgressRowOf(view, challenge);
        row.title =
            NumberedTitle(std::to_string(i + 1), challenge.title.In(view.ui.settings.language));
        row.tag = raft::FormatText(_("Lesson {n} helps"), {{"n", challenge.taught_in_lesson}});
        row.is_compact = true;
        if (!row.icon) row.icon = Icon::kCircle;
        if (form.Row(row)) OpenAndClose(view, {challenge.id});
    }
}

// ---- What the student has learned ----

// Returns the line (from 1) of the text that goes with the lesson's main picture, or 0.
int MainLineOf(const Scenario& lesson) {
    const auto script = std::get<raft::sim::Script>(raft::sim::ParseScript(lesson.script_text));
    for (const raft::sim::Script::Line& line : script.lines) {
        const auto* const say = line.command.As<raft::sim::Say>();
        if (say != nullptr && say->is_main_page) return line.line_number;
    }
    return 0;
}

void DescribeTakeaways(Form& form) {
    const View& view = form.view;
    form.DrawnArea(view.theme.spacing.small);
    bool is_empty = true;
    for (const raft::course::LessonTopic& topic : raft::course::LessonTopics()) {
        bool has_heading = false;
        for (const Scenario& lesson : view.app_state.scenarios) {
            if (lesson.topic_id != topic.id || !IsDone(view, lesson)) continue;
            is_empty = false;
            if (!std::exchange(has_heading, true))
                form.Heading(topic.title, HeadingLevel::kMajor, topic.paper_section);
            if (form.Row({.title = TitleRowOf(view, lesson).title,
                          .text = lesson.takeaway,
                          .link = _("See the picture"),
                          .id = lesson.id}))
                view.PostIntent(OpenScenario{
                    .path = lesson.id, .script_line = MainLineOf(lesson), .is_on_top = true});
        }
    }
    if (is_empty) form.Paragraph(_("When you finish a lesson, its rule will be listed here."));
}

// ---- Recent work ----

void DescribeRecentItem(Form& form, const RecentItem& item) {
    const View& view = form.view;
    std::vector<std::string> details;
    details.reserve(item.details.size());
    for (const raft::LocalizedText& detail : item.details)
        details.push_back(view.translator.Say(detail));
    if (!form.Row({.title = view.translator.Say(item.title),
                   .text = raft::Join(details, " · "),
                   .tag = item.is_on_screen ? FormText(_("Currently open")) : item.saved_at,
                   .is_current = item.is_on_screen,
                   .id = std::to_string(item.autosave_id)}))
        return;
    view.Open(Screen::kRun);
    view.PostIntent(SetPresentMode{false});
    view.PostIntent(ResumeRun{item.autosave_id});
}

void DescribeRecentWork(Form& form) {
    const std::vector<RecentItem> items = form.view.app_state.recent_work();
    if (items.empty())
        form.Paragraph(_("The runs in which you act will be listed here."), {Ink::kMuted});
    for (const bool is_from_course : {false, true}) {
        if (std::ranges::count(items, is_from_course, &RecentItem::is_from_course) == 0) continue;
        form.Heading(is_from_course ? _("From lessons and slides") : _("Sandbox"));
        for (const RecentItem& item : items) {
            if (item.is_from_course == is_from_course) DescribeRecentItem(form, item);
        }
    }
}

// ---- The introduction and the course outline ----

// What the main button does.
struct CourseStep {
    MsgId label{};
    const Scenario* lesson = nullptr;  // Null if the list of scenarios lacks it.
    std::size_t page = 0;              // Where it was left unfinished, or 0.
};

// Returns the unfinished lesson, or else the first that is not done, preferring the core path, or
// else the lesson that follows the course.
CourseStep NextCourseStep(const View& view) {
    const std::string current_id = view.ui.progress.CurrentLesson();
    const auto place = view.ui.progress.PlaceIn(current_id);
    const auto& scenarios = view.app_state.scenarios;
    const auto unfinished_lesson = std::ranges::find(scenarios, current_id, &Scenario::id);
    if (unfinished_lesson != scenarios.end() && place.page > 1)
        return {_("Continue the course"), &*unfinished_lesson, place.page};
    const auto first_unfinished = [&](bool core_label) {
        return std::ranges::find_if(scenarios, [&](const Scenario& scenario) {
            return scenario.InCourse() && scenario.is_core == core_label && !IsDone(view, scenario);
        });
    };
    auto next = first_unfinished(first_unfinished(true) != scenarios.end());
    if (next == scenarios.end())
        next = std::ranges::find(scenarios, raft::course::kFinalLessonId, &Scenario::id);
    if (next == scenarios.end()) return {_("Start the course")};
    const bool has_begun = std::ranges::any_of(scenarios, [&](const Scenario& scenario) {
        return scenario.InCourse() && IsDone(view, scenario);
    });
    return {has_begun ? _("Continue the course") : _("Start the course"), &*next};
}

struct StartPage {
    std::string query{};
    bool lists_lectures = false;
    bool lists_exercises = false;
    bool lists_challenges = false;
    UiState demo_ui{};  // Keeps the live cluster's hover and selection apart from the run's.
};

void TakeCourseStep(const View& view) {
    const CourseStep step = NextCourseStep(view);
    view.Open(Screen::kRun);
    // Reopening the lesson that is already open would start its task again.
    if (step.lesson != nullptr && (view.app_state.script_path_or_id != step.lesson->id ||
                                   step.page > view.app_state.narration.page))
        view.PostIntent(OpenScenario{step.lesson->id});
}

void BeginReview(const View& view, const raft::course::ReviewOffer& offer) {
    raft::course::StudentProgress& progress = view.ui.progress;
    if (!offer.is_begun) progress.review = {progress.Tick(), view.ui.today, offer.question_ids};
    OpenAndClose(view, {offer.question_ids.front()});
}

void DescribeFinishedReview(Form& form, std::size_t due_lesson_count) {
    const View& view = form.view;
    form.Paragraph(
        due_lesson_count == 0
            ? view.Say(_("Review finished. Nothing else is due today."))
            : view.translator.Count(due_lesson_count, _("Review finished. {n} more lesson is due."),
                                    _("Review finished. {n} more lessons are due.")),
        {.ink = Ink::kGood, .is_strong = true, .is_announced = true});
}

void DescribeTopic(Form& form, const Topic& topic) {
    const View& view = form.view;
    for (const std::size_t i : topic.scenario_indexes)
        DescribeScenario(form, view.app_state.scenarios[i]);
}

void DescribeIntroduction(Form& form, const raft::course::ReviewOffer& review) {
    const View& view = form.view;
    const AppState& app_state = view.app_state;
    form.Heading(_("See how Raft works"), HeadingLevel::kTitle);
    form.Paragraph(_("Watch a cluster elect a leader. Then try to break it."), {Ink::kMuted});
    const CourseStep step = NextCourseStep(view);
    const float share = review.is_due() ? 0.5F : 1;
    if (form.Button(step.label, {.is_primary = true, .share = share, .id = "lesson"}))
        TakeCourseStep(view);
    if (review.is_due()) {
        const std::string label = view.translator.Count(
            review.question_ids.size(), _("Review: {n} question"), _("Review: {n} questions"));
        if (form.Button(label, {.is_primary = true, .share = share, .id = "review"}))
            BeginReview(view, review);
    }
    if (review.follows_another) DescribeFinishedReview(form, review.due_lesson_count);
    if (step.lesson != nullptr && (step.lesson->lesson_number != "0" || step.page > 1)) {
        form.Note(raft::FormatText(_("Up next: {lesson}"),
                                   {{"lesson", TitleRowOf(view, *step.lesson).title}}));
    }
    if (form.Button(_("Open the sandbox"), {.share = 0.5F})) Perform(view, Action::kSandbox);
    bool& lists_lectures = view.ViewState<StartPage>().lists_lectures;
    if (form.Button(_("Lectures"), {.is_on = lists_lectures, .share = 0.5F}))
        lists_lectures = !lists_lectures;
    const auto lectures = std::ranges::find(app_state.topics, 'L', &Topic::code_letter);
    if (lists_lectures && lectures != app_state.topics.end()) DescribeTopic(form, *lectures);
    const bool is_lecture = app_state.narration.kind == RunKind::kLecture && !app_state.is_example;
    const bool has_work = app_state.was_resumed || app_state.is_modified || is_lecture ||
                          app_state.narration.page > 1;
    // A counterexample is a tool's result, and not the user's work, but may lead back to a lecture.
    const bool is_only_result = app_state.narration.kind == RunKind::kCounterexample &&
                                app_state.origin_kind != RunKind::kLecture;
    const std::string& id = app_state.script_path_or_id;
    const bool is_finished = app_state.narration.kind == RunKind::kExercise
                                 ? view.ui.progress.ResultOf(id) != nullptr
                                 : app_state.narration.kind == RunKind::kCourseLesson &&
                                       app_state.narration.state == Narration::State::kEnded &&
                                       view.ui.progress.completed_ids.contains(id);
    // At launch, this page may cover a tool or the exam.
    if (app_state.covers_tool) {
        if (form.Row({.title = ReturnLabel(view), .icon = Icon::kPlay, .id = "resume"}))
            view.PostIntent(Return{});
    } else if (has_work && !is_only_result && !is_finished &&
               (step.lesson == nullptr || id != step.lesson->id) &&
               form.Row(
                   {.title = raft::FormatText(_("Resume: {title}"), {{"title", app_state.title}}),
                    .icon = Icon::kPlay,
                    .id = "resume"})) {
        view.ViewState<LectureOrigin>() = {id, Screen::kStart};
        view.PostIntent(Return{});
        // The panels would give the answer to a slide's question away.
        if (is_lecture && !app_state.narration.has_left_page())
            view.PostIntent(SetPresentMode{true});
    }
}

void DescribeLessons(Form& form) {
    const Scenario* const next_lesson = NextCourseStep(form.view).lesson;
    for (const raft::course::LessonTopic& topic : raft::course::LessonTopics())
        DescribeChapter(form, topic, next_lesson);
    form.DrawnArea(form.view.theme.spacing.medium);
    form.Note(_("The core lessons cover §5 of the Raft paper, and take about an hour."));
    for (const Scenario& scenario : form.view.app_state.scenarios) {
        if (scenario.id == raft::course::kFinalLessonId) DescribeScenario(form, scenario);
    }
}

void DescribePractice(Form& form, const raft::course::ReviewOffer& review) {
    const View& view = form.view;
    form.NewLine();
    if (!review.question_ids.empty()) {
        if (!review.is_due() && form.Button(_("Review early"), {.is_link = true}))
            BeginReview(view, review);
        if (form.Button(_("What you have learned", "in all lessons"), {.is_link = true}))
            view.Open(Screen::kTakeaways);
    }
    if (form.Button(_("Mock exam"), {.is_link = true})) view.Open(Screen::kMockExam);
    bool& lists_exercises = view.ViewState<StartPage>().lists_exercises;
    if (form.Button(_("Exercises"), {.is_link = true, .is_on = lists_exercises}))
        lists_exercises = !lists_exercises;
    bool& lists_challenges = view.ViewState<StartPage>().lists_challenges;
    if (form.Button(_("Challenges"), {.is_link = true, .is_on = lists_challenges}))
        lists_challenges = !lists_challenges;
    if (lists_challenges) DescribeChallenges(form);
    if (lists_exercises) DescribeExercises(form);
}

void DescribeHelpAndTools(Form& form) {
    const View& view = form.view;
    if (!form.BeginFold({_("Help and tools")})) return;
    if (form.BeginFold({_("Frequently asked questions")})) {
        DescribeFaq(form);
        form.EndFold();
    }
    if (form.Row(
            {.title = _("State editor"), .tag = _("type your own logs"), .icon = Icon::kPencil}))
        Perform(view, Action::kStateEditor);
    if (form.Row({.title = _("Open file…"), .icon = Icon::kLog})) Perform(view, Action::kOpen);
    if (form.Row({.title = _("Save course progress"),
                  .tag = _("for another device"),
                  .icon = Icon::kDisk}))
        Perform(view, Action::kSaveProgress);
    if (view.app_state.open_documentation &&
        form.Row({.title = _("Documentation"), .icon = Icon::kInfo}))
        view.app_state.open_documentation();
    form.EndFold();
}

void DescribeStartPage(Form& form) {
    const View& view = form.view;
    form.DrawnArea(view.theme.spacing.small);
    const raft::course::ReviewOffer review =
        raft::course::OfferedReview(view.app_state.scenarios, view.ui.progress, view.ui.today);
    DescribeIntroduction(form, review);
    DescribePractice(form, review);
    if (DescribeSearch(form, view.ViewState<StartPage>().query)) return;
    DescribeLessons(form);
    DescribeHelpAndTools(form);
    if (form.Entered() && !ImGui::GetIO().WantTextInput) TakeCourseStep(view);
}

// ---- The live cluster ----

MsgId DemoHint(const View& view, bool is_live) {
    // A finger that moves up or down scrolls the page, and cuts no link.
    if (view.ui.is_touch_input)
        return is_live ? _("This cluster is live. Tap a server or a link.")
                       : _("Paused. Tap a server or a link.");
    return is_live ? _("This cluster is live. Click a server, or drag across a link to cut it.")
                   : _("Paused. Click a server, or drag across a link to cut it.");
}

// Draws the cluster, and beside it the logs on a card with a title and empty slots.
void DrawDemoPicture(View view, const Rect& area, Color card_fill) {
    const float scale = view.theme.scale;
    // The logs need room for their names and one entry, also on a phone.
    const float width = std::min(std::max(area.width() * 0.3F, 150 * scale), area.width() / 2);
    const float half_height = std::min(140 * scale, area.height() / 2);
    const Rect card{{area.max.x - width, area.center().y - half_height},
                    {area.max.x, area.center().y + half_height}};
    DrawRing(view, {area.min, {card.min.x, area.max.y}});
    WindowCanvas(view).FillRect(card, view.theme.corner_radius_large, card_fill);
    view.style.log_background = card_fill;
    view.style.titled_log_area = card.Inset(view.theme.spacing.tight);
    view.style.stretches_entries = false;
    // The cluster has the terms, and a phone needs their room for the command.
    view.style.parts &= ~(1U << static_cast<unsigned>(raft::sim::ScreenPart::kTerms));
    DrawLogs(view, view.style.titled_log_area);
}

// Draws `AppState::start_page_demo` with its caption. It takes the sandbox's gestures, and a digit
// key crashes or restarts a server.
void DrawDemo(const View& view, UiState& ui, const Rect& area) {
    const Theme& theme = view.theme;
    const AppState* const demo = view.app_state.start_page_demo;
    BeginPanel("###demo", area, theme.stage_fill);
    if (demo == nullptr) return EndPanel();
    const float hint_height = theme.font_size.body * 2;
    const float caption_height = std::min(64 * theme.scale, area.height() * 0.17F);
    const float ring_bottom = area.max.y - hint_height - caption_height;
    const char* const text =
        view.Say(DemoHint(view, demo->playing || view.ui.settings.reduced_motion));
    // Not `WindowCanvas`, which would copy the hint to the still picture, where it is false.
    ImguiCanvas canvas(*ImGui::GetWindowDrawList(), view.fonts);
    TextStyle style{theme.text_muted, theme.font_size.body, FontKind::kRegular, Align::kCenter};
    const float available_width = area.width() - 2 * theme.spacing.small;
    style.size *= Clamp(available_width / canvas.MeasureText(text, style).x, 0.5F, 1.0F);
    canvas.Text({area.center().x, area.max.y - hint_height * 0.6F}, text, style);

    ui.settings.theme = view.ui.settings.theme;
    ui.scale = view.ui.scale;
    ui.settings.language = view.ui.settings.language;
    ui.settings.reduced_motion = view.ui.settings.reduced_motion;
    ui.is_touch_input = view.ui.is_touch_input;
    ui.picture.hovered_target = {};
    std::vector<Intent> intents;
    Theme demo_theme = theme;
    demo_theme.panel_fill = theme.stage_fill;  // The caption shares the cluster's background.
    const View demo_view{{.theme = demo_theme,
                          .fonts = view.fonts,
                          .shows_controls = false,
                          .recording_canvas = view.recording_canvas},
                         demo->history.cluster(),
                         *demo,
                         view.translator,
                         ui,
                         intents};
    const float margin = std::min(area.width(), area.height()) * 0.03F;
    DrawDemoPicture(demo_view,
                    {area.min + Vec2{margin, margin}, {area.max.x - margin, ring_bottom}},
                    theme.panel_fill);
    DrawCaption(demo_view, {{area.min.x, ring_bottom}, {area.max.x, ring_bottom + caption_height}});
    EndPanel();
    demo_view.ViewState<LessonLayout>().illustration_area = area;
    DrawMenu(demo_view);
    for (const Intent& intent : intents) {
        if (const auto* const command = intent.As<raft::sim::Command>())
            view.PostIntent(ActOnDemo{*command});
    }
    const bool has_keyboard_focus = view.ui.dialogs.empty() && !ImGui::GetIO().WantTextInput;
    for (Slot slot = 0; has_keyboard_focus && slot < demo_view.cluster.servers().size(); ++slot) {
        if (!IsDigitPressed(view.ui, static_cast<int>(slot) + 1)) continue;
        view.PostIntent(demo_view.cluster.servers()[slot].up()
                            ? ActOnDemo{raft::sim::Crash{NodeAt(slot)}}
                            : ActOnDemo{raft::sim::Restart{NodeAt(slot)}});
    }
    if (demo->playing) view.ui.needs_another_frame = true;
}

}  // namespace

void ForgetInputOfClosedScreens(const View& view) {
    if (view.app_state.job_cluster != nullptr) return;  // A screen may be on its way back.
    const PlaceStack& places = view.app_state.places;
    if (!HasScreen(places, Screen::kStart)) view.ViewState<StartPage>().query.clear();
    if (!HasScreen(places, Screen::kScenarios)) view.ui.scenario_query.clear();
    if (!HasScreen(places, Screen::kModelChecker)) view.ui.model_checker = {};
}

void DrawStartPage(const View& view, const Rect& area) {
    const Theme& theme = view.theme;
    StartPage& page = view.ViewState<StartPage>();
    Rect demo_area = area;
    Rect list_area = area;
    if (HtmlLayoutOf(view) == HtmlLayout::kStart) {
        // The canvas has only the cluster.
    } else if (area.width() < area.height() || IsPhoneWidth(area.width(), theme.scale)) {
        // Search results need the space that an on-screen keyboard leaves.
        const bool demo_fits = area.height() > 560 * theme.scale && page.query.empty();
        demo_area.max.y = list_area.min.y = area.min.y + (demo_fits ? area.height() * 0.43F : 0);
    } else {
        const float width = Clamp(580 * theme.scale, area.width() * 0.4F, area.width() * 0.55F);
        demo_area.max.x = list_area.min.x = area.max.x - width;
    }
    // The form comes first, so that it does not take the Enter that closes the cluster's menu.
    ShowForm(view, {"course", list_area, 510}, DescribeStartPage);
    if (demo_area.height() > 0) DrawDemo(view, page.demo_ui, demo_area);
    // A presentation remote has no other key than Page Down.
    if (ImGui::IsKeyPressed(ImGuiKey_PageDown, false) && view.ui.dialogs.empty() &&
        !ImGui::GetIO().WantTextInput)
        TakeCourseStep(view);
}

void DrawTakeawaysScreen(const View& view, const Rect& area) {
    ShowForm(view, {"takeaways", area, 720}, DescribeTakeaways);
}

void DrawFailureScreen(const View& view, const Rect& area) {
    ShowForm(view, {"failure", area, 720}, [&](Form& form) {
        const Failure& failure = view.app_state.failure;
        form.Paragraph(failure.cause, {.ink = Ink::kBad, .is_announced = true});
        if (failure.asks_for_file && form.Button(_("Open file…"), {.is_primary = true}))
            Perform(view, Action::kOpen);
    });
}

void DrawRecentWork(const View& view, Vec2 /*screen*/) {
    ShowDialog(view, {"###recent-work", _("Recent work"), 528, 460}, DescribeRecentWork);
}

void DrawScenariosScreen(const View& view, const Rect& area) {
    ShowForm(view, {"scenarios", area, 960}, [&](Form& form) {
        if (DescribeSearch(form, view.ui.scenario_query)) return;
        DescribeFeaturedScenarios(form);
        for (const Topic& topic : view.app_state.topics) {
            if (!form.BeginFold({.title = topic.title,
                                 .tag = std::to_string(topic.scenario_indexes.size()),
                                 .id = std::string(1, topic.code_letter)}))
                continue;
            DescribeTopic(form, topic);
            form.EndFold();
        }
    });
}

}  // namespace render::views
