// Turns the steps of scripts into slides. All steps of one cluster are measured before any is
// placed, so that nothing moves from one slide to the next.

#include "app/export/slides.h"

#include <algorithm>
#include <cstdint>
#include <initializer_list>
#include <memory>
#include <optional>
#include <span>
#include <string_view>
#include <utility>
#include <variant>

#include "app/export/headless_imgui.h"
#include "app/session/authoring.h"
#include "raft/sim/events/describe.h"
#include "raft/sim/history/moments.h"
#include "raft/sim/script/figure_commands.h"
#include "raft/sim/script/lesson_commands.h"
#include "raft/sim/script/setup_commands.h"
#include "render/views/screen.h"

namespace app::exports {

namespace {

using raft::course::ClusterCountAt;
using raft::sim::ScreenPart;
using render::Rect;
using render::Vec2;

constexpr std::size_t kSlidesMax = 500;
constexpr float kSlideTitleSize = 42;                       // Line heights, like all text sizes.
constexpr float kSlideWidth = kSlideTitleBox.width();       // Without the margins.
constexpr double kSlideMillimetresPerPixel = 254.0 / 1280;  // Slides are 10 inches wide.

// ---- Steps ----

// The steps that a script has.
struct StepList {
    bool has_pages = false;
    std::vector<std::size_t> bookmark_lines{};  // If there are no pages: their lines' indexes.
    std::size_t count = 1;
};

// One step, with a session that has been run up to it.
struct SlideStep {
    std::unique_ptr<session::Session> session{};
    std::size_t first_line = 0;  // Indexes of the script lines since the previous step.
    std::size_t end_line = 0;
    // The last event of the previous step, if that is in this step's past.
    std::optional<raft::sim::EventId> previous_event{};
    std::string text{};
    raft::course::Example example{};  // Counted within the deck, which may skip and mix steps.
};

Error ErrorIn(const session::LoadedScript& script, const raft::LocalizedText& sentence) {
    return Error{raft::FormatText(_("{file}: {sentence}"),
                                  {{"file", script.path_or_id}, {"sentence", sentence}})};
}

bool IsBuiltinScenario(const session::LoadedScript& script) {
    return script.lesson_number.empty() && session::FindScenario(script.path_or_id);
}

// Built-in scenarios end with an invitation to experiment, which makes no sense on a slide. Removes
// it from the last text, and removes that text if nothing else remains.
void RemoveInvitation(session::LoadedScript& script, raft::Language language) {
    if (!IsBuiltinScenario(script)) return;
    auto& lines = script.script.lines;
    const auto closing_line =
        std::ranges::adjacent_find(lines, [](const auto& one, const auto& next) {
            return one.command.template Is<raft::sim::Say>() &&
                   next.command.template Is<raft::sim::PauseHere>();
        });
    if (closing_line == lines.end()) return;
    std::string text = closing_line->command.As<raft::sim::Say>()->text.In(language);
    text.resize(std::min(text.find(_("Try it:").In(language)), text.size()));
    if (text.ends_with(' ')) text.pop_back();
    closing_line->command = raft::sim::Say{raft::LocalizedText(text)};
    if (text.empty()) lines.erase(closing_line);
}

// Runs the whole script, so that a failing one is rejected before anything is drawn.
Result<StepList> ListSteps(const session::LoadedScript& script) {
    StepList list;
    session::Session session(script);
    const std::size_t page_count = session.GoToPage(SIZE_MAX);
    list.has_pages = page_count > 0;
    if (!list.has_pages) session.document().FinishScript();
    if (const auto& problem = session.document().script_problem())
        return ErrorIn(script, problem->message);
    for (std::size_t i = 0; i < script.script.lines.size() && !list.has_pages; ++i) {
        if (session::BookmarkIn(script.script.lines[i]) != nullptr)
            list.bookmark_lines.push_back(i);
    }
    list.count = std::max({page_count, list.bookmark_lines.size(), std::size_t{1}});
    return list;
}

// Returns the numbers of the steps to draw, in order.
Result<std::vector<std::size_t>> SelectSteps(const DeckPart& part, std::size_t count) {
    std::vector<session::NumberRange> ranges = part.step_ranges;
    if (ranges.empty()) ranges.push_back({1, count});
    std::vector<std::size_t> numbers;
    for (const session::NumberRange& range : ranges) {
        if (range.first == 0 || range.last > count) {
            return ErrorIn(
                part.script,
                raft::FormatText(_("there is no step {step}; choose steps from 1 to {n}"),
                                 {{"step", range.first == 0 ? 0 : range.last}, {"n", count}}));
        }
        for (std::size_t number = range.first; number <= range.last; ++number)
            numbers.push_back(number);
    }
    return numbers;
}

// Runs a new session up to step `step_number`. It keeps at most 1 / `session_count` of the usual
// history.
Result<SlideStep> GoToStep(session::LoadedScript script, const StepList& step_list,
                           std::size_t step_number, std::size_t session_count,
                           raft::Language language) {
    raft::sim::HistoryLimits limits;
    limits.max_bytes /= session_count;
    SlideStep step{.end_line = script.script.lines.size()};
    if (!step_list.bookmark_lines.empty()) {
        step.first_line = step_number > 1 ? step_list.bookmark_lines[step_number - 2] : 0;
        step.end_line = step_list.bookmark_lines[step_number - 1];
        step.text = *session::BookmarkIn(script.script.lines[step.end_line]);
        script.script.lines.resize(step.end_line);
    }
    step.session = std::make_unique<session::Session>(std::move(script), limits);
    session::Session& session = *step.session;
    if (step_list.has_pages) {
        if (step_number > 1) session.GoToPage(step_number - 1);
        step.first_line = step_number > 1 ? session.lesson().narrator().page_end_line() : 0;
        const raft::sim::BranchId branch = session.history().branch();
        const raft::sim::EventId event = session.cluster().last_event();
        session.GoToPage(step_number);
        step.end_line = session.lesson().narrator().page_end_line();
        step.text = session.narration().text.In(language);
        const raft::sim::Script& lines = session.script().script;
        if (step_number > 1 && branch == session.history().branch() &&
            ClusterCountAt(lines, step.first_line) == ClusterCountAt(lines, step.end_line))
            step.previous_event = event;
    } else {
        session.document().FinishScript();
    }
    // Keep "x = 1" on one line.
    for (auto at = step.text.find(" = "); at != std::string::npos; at = step.text.find(" = ", at))
        step.text.replace(at, 3, "\u00A0=\u00A0");
    if (!session.history().is_budget_exhausted()) return step;
    return ErrorIn(session.script(),
                   _("reaching these points in time takes too many events; choose fewer or earlier "
                     "ones"));
}

// ---- Captions and notes ----

// Measures and draws the text of slides.
class SlideText {
  public:
    SlideText()
        : imgui_(kSlideSize, false),
          draw_list_(ImGui::GetDrawListSharedData()),
          metrics_(draw_list_, imgui_.fonts()) {
        imgui_.Frame([] {});
    }

    [[nodiscard]] const render::Theme& theme() const { return theme_; }
    [[nodiscard]] render::UiContext context() const { return {theme_, imgui_.fonts()}; }

    // Returns a white figure of `size` pixels, on which one can draw while this object exists.
    [[nodiscard]] Figure Blank(Vec2 size) {
        Figure figure{.drawing = std::make_shared<render::DisplayList>(metrics_),
                      .width_mm = static_cast<double>(size.x) * kSlideMillimetresPerPixel};
        figure.drawing->set_area({{}, size});
        figure.drawing->FillRect({{}, size}, 0, {255, 255, 255});
        return figure;
    }

    [[nodiscard]] std::vector<std::string_view> Wrap(std::string_view text,
                                                     const render::TextStyle& style,
                                                     float width) const {
        return render::WrapLines(render::FontOf(imgui_.fonts(), style.font), style.size, text,
                                 width);
    }
    // Returns `text`, cut off with an ellipsis if it needs more than `max_lines` lines.
    [[nodiscard]] std::string Shorten(const std::string& text, const render::TextStyle& style,
                                      float width, std::size_t max_lines) const {
        if (Wrap(text, style, width).size() <= max_lines) return text;
        const std::string_view last_line = Wrap(text, style, width - style.size)[max_lines - 1];
        return std::string(text.data(), last_line.data() + last_line.size()) + "…";
    }
    // Draws wrapped text from `at`, the top of the first line. Returns the bottom of the last.
    float Draw(render::Canvas& canvas, Vec2 at, std::string_view text,
               const render::TextStyle& style, float width) const {
        for (const std::string_view line : Wrap(text, style, width)) {
            render::DrawWithSubscripts(canvas, at + Vec2{0, style.size / 2}, line, style);
            at.y += style.size;
        }
        return at.y;
    }

  private:
    const render::Theme theme_ = render::MakeTheme(render::ThemeKind::kLight);
    HeadlessImgui imgui_;
    ImDrawList draw_list_;
    render::ImguiCanvas metrics_;
};

// Returns the offset after each sentence of `text`, in order. The last is the end of the text.
std::vector<std::size_t> SentenceEnds(std::string_view text) {
    std::vector<std::size_t> ends;
    for (std::size_t end = 1; end < text.size(); ++end) {
        const std::string_view head = text.substr(0, end);
        // An upper-case letter must follow, so that "e.g. this" is not split.
        const bool is_latin_sentence_end =
            std::string_view(".?!").find(head.back()) != std::string_view::npos &&
            end + 1 < text.size() && text[end] == ' ' && text[end + 1] >= 'A' &&
            text[end + 1] <= 'Z';
        if (is_latin_sentence_end || head.ends_with("。") || head.ends_with("？") ||
            head.ends_with("！"))
            ends.push_back(end);
    }
    ends.push_back(text.size());
    return ends;
}

// Returns "(A) Yes  (B) No", or "" if the page offers no choices.
std::string ChoicesText(const raft::course::Narration& page, raft::Language language) {
    constexpr std::size_t kChoicesMax = 26;
    if (page.state != raft::course::Narration::State::kQuestion) return "";
    std::string text;
    for (std::size_t i = 0; i < std::min(page.choices.size(), kChoicesMax); ++i) {
        text += std::string(i > 0 ? "  (" : "(") + static_cast<char>('A' + i) + ") " +
                page.choices[i].text.In(language);
    }
    if (page.is_multi_select)
        text += "  " + raft::LocalizedText(_("Select all that apply.")).In(language);
    return text;
}

std::size_t CaptionLines(std::string_view text, const SlideText& slide_text) {
    return slide_text.Wrap(text, {.size = kSlideCaptionSize}, kSlideWidth).size();
}

// A caption is as many whole sentences of the step's text as fit on two lines, and at least one.
// A text that was written for a slide, or ends with a question, is shown in full. A question or
// task is shown with its choices, and with its introduction if that fits.
std::vector<std::string> CaptionOf(const SlideStep& step, const SlideText& slide_text,
                                   raft::Language language) {
    constexpr auto kLinesMax =
        static_cast<std::size_t>(kLongCaptionBoxes.caption.height() / kSlideCaptionSize);
    const raft::course::Narration page = step.session->narration();
    std::vector<std::string> caption;
    std::size_t free_lines = kLinesMax;
    const auto add = [&](const std::string& text) {
        if (text.empty() || free_lines == 0) return;
        caption.push_back(
            slide_text.Shorten(text, {.size = kSlideCaptionSize}, kSlideWidth, free_lines));
        free_lines -= std::min(CaptionLines(text, slide_text), free_lines);
    };
    if (!page.prompt.empty()) {
        add(page.prompt.In(language));
        add(ChoicesText(page, language));
        if (!step.text.empty() && CaptionLines(step.text, slide_text) <= free_lines)
            caption.insert(caption.begin(), step.text);
        return caption;
    }
    const bool shows_whole_text = page.is_open_question || !page.slide.title.empty();
    std::string text;
    for (const std::size_t end : SentenceEnds(step.text)) {
        if (shows_whole_text || text.empty() ||
            CaptionLines(step.text.substr(0, end), slide_text) <= 2)
            text = step.text.substr(0, end);
    }
    add(text);
    return caption;
}

// Describes the most important events since the previous step, in order of time.
std::string EventsText(const SlideStep& step, raft::Language language) {
    constexpr std::size_t kEventsMax = 4;
    constexpr raft::sim::EventId kSearchedMax = 5000;
    if (!step.previous_event) return "";
    session::Document& document = step.session->document();
    const raft::sim::EventId last_event_id = document.cluster().last_event();
    const bool under_load = raft::sim::IsUnderLoad(document.cluster());
    std::vector<std::pair<int, raft::sim::EventId>> ranked_events;
    for (auto id = last_event_id; id > *step.previous_event && last_event_id - id < kSearchedMax;
         --id) {
        const raft::sim::Event* const event = document.Find(id);
        if (event != nullptr && raft::sim::IsNotable(*event, under_load) &&
            !std::holds_alternative<raft::sim::CommandEvent>(event->body))
            ranked_events.emplace_back(-raft::sim::MomentRank(*event), id);
    }
    std::ranges::sort(ranked_events);
    ranked_events.resize(std::min(ranked_events.size(), kEventsMax));
    std::ranges::sort(ranked_events, {}, [](const auto& one) { return one.second; });
    std::string events;
    for (const auto& one : ranked_events) {
        events += events.empty() ? "" : " ";
        raft::sim::Event event = *document.Find(one.second);
        // For the audience, a timeout that the script forces is an ordinary one.
        auto* const change =
            std::get_if<raft::RoleChanged>(std::get_if<raft::NodeEvent>(&event.body));
        if (change != nullptr && change->reason == raft::RoleReason::kManualCampaign)
            change->reason = raft::RoleReason::kElectionTimeout;
        events += raft::sim::Describe(event, language).text;
    }
    if (events.empty()) return "";
    return raft::FormatText(_("Main events of this step: {events}"),
                            {{"events", raft::LocalizedText(events)}})
        .In(language);
}

// Returns the answer to the step's question or the solution of its task; "" if there is none. This
// moves the session past the step.
std::string RevealAnswer(const SlideStep& step, raft::Language language) {
    using State = raft::course::Narration::State;
    const raft::course::Narration page = step.session->narration();
    std::string answer;
    if (page.state == State::kTask) {
        for (const raft::sim::Command& command : page.solution) {
            if (KindOf(command) != raft::sim::CommandKind::kAction) continue;
            answer += (answer.empty() ? "" : "; ") + raft::sim::Print(command);
        }
    } else if (page.state == State::kQuestion && !page.answer_chooses_rule) {
        // The first request closes the vote, and the second reveals the answer.
        step.session->lesson().NextPage();
        step.session->lesson().NextPage();
        answer = step.session->narration().judged_answer.correct_answer.In(language);
    }
    if (answer.empty()) return "";
    return raft::FormatText(_("Answer: {answer}"), {{"answer", raft::LocalizedText(answer)}})
        .In(language);
}

// REQUIRES: the step has been drawn, because its session moves on.
std::vector<std::string> NotesOf(const SlideStep& step, const std::string& state_description,
                                 raft::Language language) {
    const raft::course::Narration page = step.session->narration();
    std::vector<std::string> notes{step.text, page.prompt.In(language),
                                   ChoicesText(page, language)};
    std::vector<std::string> speaker_notes;
    const auto& lines = step.session->script().script.lines;
    for (std::size_t i = step.first_line; i < step.end_line; ++i) {
        if (const auto* const note = lines[i].command.As<raft::sim::SpeakerNote>())
            speaker_notes.push_back(note->text.In(language));
    }
    if (speaker_notes.empty() && page.slide.bullet_points.empty())
        speaker_notes = {EventsText(step, language), state_description};
    notes.push_back(RevealAnswer(step, language));
    notes.insert(notes.end(), speaker_notes.begin(), speaker_notes.end());
    std::erase(notes, "");
    return notes;
}

// ---- Figures ----

// Whether the step shows `part`. A lesson hides what it has not introduced, or what it asks about.
bool StepShows(const SlideStep& step, ScreenPart part) {
    const raft::course::Narration page = step.session->narration();
    return page.lesson_number.empty() || !page.visible_parts || page.played_server ||
           std::ranges::count(*page.visible_parts, part) > 0;
}

// Whether the English text of one of the steps contains one of `keywords`.
bool Mentions(std::span<const SlideStep> steps, std::initializer_list<std::string_view> keywords) {
    return std::ranges::any_of(steps, [&](const SlideStep& step) {
        const std::string text = step.session->narration().text.english();
        return std::ranges::any_of(keywords, [&](std::string_view keyword) {
            return text.find(keyword) != std::string::npos;
        });
    });
}

// Usually the cluster, and beside it the script's own view if that suits a slide, or else the logs.
std::vector<views::ViewKind> DefaultViews(std::span<const SlideStep> steps,
                                          const session::LoadedScript& script) {
    constexpr views::ViewKind kRing = views::ViewById("ring");
    constexpr views::ViewKind kLogs = views::ViewById("logs");
    if (script.dock_view_id == "inside") return {views::ViewById("inside")};
    if (script.dock_view_id == "members") return {kRing, views::ViewById("members")};
    if (script.dock_view_id == "clients") return {kRing, views::ViewById("clients")};
    // In a scenario about elections, the leader's no-op entry alone does not call for the logs.
    const bool ignores_noop_entry = IsBuiltinScenario(script) && !Mentions(steps, {"entr", "log"});
    const auto has_logs = [&](const SlideStep& step) {
        return StepShows(step, ScreenPart::kLogs) &&
               std::ranges::any_of(step.session->cluster().servers(), [&](const auto& server) {
                   return server.node().log().last_index() > (ignores_noop_entry ? 1U : 0U);
               });
    };
    const auto has_ring = [](const SlideStep& step) { return StepShows(step, ScreenPart::kRing); };
    if (std::ranges::none_of(steps, has_logs)) return {kRing};
    if (std::ranges::none_of(steps, has_ring)) return {kLogs};
    return {kRing, kLogs};
}

// Returns the views that one step needs, whatever the others show; empty if it has no such need.
std::vector<views::ViewKind> OwnViews(const SlideStep& step, const DeckPart& part) {
    constexpr views::ViewKind kRing = views::ViewById("ring");
    constexpr views::ViewKind kLogs = views::ViewById("logs");
    if (!part.views.empty()) return part.views;
    const raft::course::Narration page = step.session->narration();
    if (const auto named_view = views::FindViewById(page.slide.view_id)) return {*named_view};
    const auto shows = [&](ScreenPart wanted) {
        return page.visible_parts && std::ranges::count(*page.visible_parts, wanted) > 0;
    };
    std::vector<views::ViewKind> required_views;
    if (!page.slide.title.empty()) {
        if (shows(ScreenPart::kRing)) required_views.push_back(kRing);
        if (shows(ScreenPart::kLogs)) required_views.push_back(kLogs);
    } else if (shows(ScreenPart::kDisks) && page.lesson_number.empty()) {
        // The tables of the disks leave no room for the logs beside them.
        required_views = {Mentions({&step, 1}, {"entry", "entries"}) ? kLogs : kRing};
    } else if (page.asks_about_commit && part.script.dock_view_id == "members") {
        required_views = {kRing, kLogs};  // That view counts the replicas.
    }
    return required_views;
}

// How the slides of a section are laid out.
struct SectionLayout {
    Vec2 figure_size{};  // Of the figure.
    // Pixels per drawing unit in the logs. At 1.5, their smallest text is 2.5% of a slide's height.
    float logs_scale = 1.5F;
    // The script has chosen the title and the content of these slides.
    bool has_slide_title = false;

    // The scale and the height of the strip for the legend and the banner.
    [[nodiscard]] float strip_scale() const { return std::min(logs_scale, 2.1F); }
    [[nodiscard]] float strip_height() const { return 12 * strip_scale() + 12; }
};

FigureOptions FigureOptionsOf(std::span<const SlideStep> steps, const DeckPart& part,
                              bool has_slide_title, const DeckOptions& deck) {
    FigureOptions options{.views = OwnViews(steps.front(), part),
                          .hidden_parts = deck.hidden_parts};
    if (options.views.empty()) options.views = DefaultViews(steps, part.script);
    // The views lay themselves out for this printed width, and are then enlarged.
    options.width_mm = options.views.size() > 1 ? 106 : 220;
    if (has_slide_title && steps.front().session->narration().visible_parts) return options;
    // A lesson chooses its own marks. Elsewhere, some are shown only where they are the topic.
    if (part.script.lesson_number.empty() && !Mentions(steps, {"nextIndex", "matchIndex"}))
        options.hidden_parts.push_back(ScreenPart::kProgress);
    if (IsBuiltinScenario(part.script)) {
        if (!Mentions(steps, {"client", "Client", "C1", "C2", "read", "write"}))
            options.hidden_parts.push_back(ScreenPart::kClients);
    }
    return options;
}

// Returns the size that the logs should fill, in drawing units.
Vec2 LogsSize(const FigureOptions& options, const SectionLayout& layout) {
    constexpr float kMargins = 8;
    const float share = options.views.size() == 1 ? 0.95F : 0.47F;
    return Vec2{layout.figure_size.x * share,
                layout.figure_size.y - layout.strip_height() - kMargins} *
           (1 / layout.logs_scale);
}

// Where the drawings of one view go on all slides of a section.
struct ViewPlacement {
    Rect bounds{};     // Of the view at all steps together, in its own coordinates.
    float height = 0;  // The height that it may take up on the slide.
    bool is_logs_view = false;
    Vec2 origin{};
    float scale = 1;
};

// Sets the origins and scales, so that the views stand side by side within `width`. They have the
// same scale, except that none exceeds its height, and that the logs keep `logs_scale` until the
// other views are half as large.
void PlaceViews(std::span<ViewPlacement> placements, float width, float logs_scale) {
    constexpr float kGapMin = 32;
    constexpr float kMargin = 10;  // Above and below.
    const auto count = static_cast<float>(placements.size());
    const float available_width = std::max(width - (count - 1) * kGapMin, width / 2);
    float used_width = 0;
    for (float scale = count > 1 ? 2 : 2.6F; used_width == 0 || used_width > available_width;
         scale *= 0.98F) {
        used_width = 0;
        for (ViewPlacement& placement : placements) {
            const float height = placement.height - (placement.is_logs_view ? 0 : 2 * kMargin);
            placement.scale =
                std::min(placement.is_logs_view ? std::min(logs_scale, 2 * scale) : scale,
                         height / placement.bounds.height());
            used_width += placement.bounds.width() * placement.scale;
        }
    }
    // What is left beyond the minimum gaps is shared evenly, also with the margins.
    const float extra_gap = (available_width - used_width) / (count + 1);
    float left = extra_gap;
    for (ViewPlacement& placement : placements) {
        placement.origin =
            Vec2{left, placement.height / 2} -
            Vec2{placement.bounds.min.x, placement.bounds.center().y} * placement.scale;
        left += placement.bounds.width() * placement.scale + extra_gap +
                (width - available_width) / std::max(count - 1, 1.0F);
    }
}

// Returns the union of the bounds of one view at all steps. It is never empty.
Rect BoundsAtAllSteps(const FigureSteps& drawn_steps, std::size_t view) {
    std::optional<Rect> bounds;
    for (const FigureSteps::Step& step : drawn_steps.steps) {
        if (step.views[view]->bounding_boxes().empty()) continue;
        const Rect step_bounds = step.views[view]->Bounds();
        bounds = render::Union(bounds.value_or(step_bounds), step_bounds);
    }
    return bounds.value_or(Rect()).Inset(-2);
}

// Draws the figures of steps that show the same cluster. A strip at the bottom has the legend below
// the logs, and the banner of an injected bug on the left. Unless `all_views`, the logs stay hidden
// while a lesson hides them.
std::vector<Figure> ComposeFigures(std::span<const SlideStep> steps, const FigureSteps& drawn_steps,
                                   const FigureOptions& options, bool all_views,
                                   const SectionLayout& layout, SlideText& slide_text) {
    const Vec2 size = layout.figure_size;
    const bool has_banner = std::ranges::any_of(
        drawn_steps.steps,
        [](const FigureSteps::Step& step) { return !step.bug_banner->bounding_boxes().empty(); });
    const auto is_logs = [&](std::size_t view) {
        return options.views[view] == views::ViewById("logs");
    };
    // A legend that is wider than the logs extends below the other views.
    float legend_width = 0;
    for (const FigureSteps::Step& step : drawn_steps.steps) {
        if (!step.legend->bounding_boxes().empty())
            legend_width = std::max(legend_width, step.legend->Bounds().width() *
                                                      layout.strip_scale() / layout.logs_scale);
    }
    const bool has_long_legend = legend_width > LogsSize(options, layout).x;
    // The banner has a frame, and is tilted.
    const float strip_height =
        layout.strip_height() * (has_banner && layout.has_slide_title ? 1.7F : 1);
    std::vector<ViewPlacement> placements;
    for (std::size_t view = 0; view < options.views.size(); ++view) {
        Rect bounds = BoundsAtAllSteps(drawn_steps, view);
        if (is_logs(view) && !has_long_legend)
            bounds.max.x = std::max(bounds.max.x, bounds.min.x + legend_width);
        const bool above_strip = has_banner || has_long_legend || is_logs(view);
        placements.push_back({bounds, size.y - (above_strip ? strip_height : 0), is_logs(view)});
    }
    // Short logs that have a slide to themselves are enlarged to fill it.
    const bool may_enlarge = layout.has_slide_title && placements.size() == 1;
    PlaceViews(placements, size.x, layout.logs_scale * (may_enlarge ? 1.4F : 1));
    // Draws `item` centered on `x`, as far as the edges allow, and ending at `bottom`.
    const auto draw_small = [&](Figure& figure, const render::DisplayList& item, float x,
                                float bottom) {
        const Rect bounds = item.Bounds();
        const float available_width = size.x * (has_banner ? 0.49F : 0.98F);
        const float scale =
            std::min(layout.strip_scale(), available_width / std::max(bounds.width(), 1.0F));
        const float width = bounds.width() * scale;
        const float left = std::clamp(x - width / 2, 2.0F, size.x - width - 2);
        item.DrawOn(*figure.drawing,
                    Vec2{left, bottom - 2} - Vec2{bounds.min.x, bounds.max.y} * scale, scale);
    };
    std::vector<Figure> figures;
    for (std::size_t i = 0; i < steps.size(); ++i) {
        Figure& figure = figures.emplace_back(slide_text.Blank(size));
        figure.alt_text = drawn_steps.steps[i].alt_text;
        const bool hides_logs =
            !all_views && placements.size() > 1 && !StepShows(steps[i], ScreenPart::kLogs);
        for (std::size_t view = 0; view < placements.size(); ++view) {
            if (is_logs(view) && hides_logs) continue;
            const ViewPlacement& placement = placements[view];
            drawn_steps.steps[i].views[view]->DrawOn(*figure.drawing, placement.origin,
                                                     placement.scale);
            if (!is_logs(view)) continue;
            const Vec2 bottom_center =
                placement.origin +
                Vec2{placement.bounds.center().x, placement.bounds.max.y} * placement.scale;
            // The banner has the left half.
            draw_small(
                figure, *drawn_steps.steps[i].legend, has_banner ? size.x : bottom_center.x,
                has_banner || has_long_legend ? size.y : bottom_center.y + layout.strip_height());
        }
        draw_small(figure, *drawn_steps.steps[i].bug_banner, 0, size.y);
    }
    return figures;
}

// Draws the figures of a section, one per step.
Result<std::vector<Figure>> DrawSection(std::span<const SlideStep> steps, const DeckPart& part,
                                        const DeckOptions& options, SectionLayout layout,
                                        SlideText& slide_text, Deck& deck) {
    std::vector<FigureStep> wanted;
    for (const SlideStep& step : steps)
        wanted.push_back({step.session.get(), step.first_line, step.end_line});
    views::UiState ui;
    ui.language = options.language;
    ui.uses_classroom_names = part.script.use_student_names;
    FigureOptions figure_options = FigureOptionsOf(steps, part, layout.has_slide_title, options);
    if (layout.has_slide_title && figure_options.views.size() == 1) {
        // As large as five logs, or the names of the roles, allow.
        const bool is_logs = figure_options.views[0] == views::ViewById("logs");
        layout.logs_scale = is_logs ? 2.1F : 2.2F;
        figure_options.width_mm = is_logs ? 135 : 147;
    }
    auto drawn = DrawFigureSteps(wanted, ui, figure_options, LogsSize(figure_options, layout));
    if (!drawn.ok() && part.views.empty() && figure_options.views.size() > 1) {
        const raft::LocalizedText warning = raft::FormatText(
            _("the {view} view does not fit beside the cluster and was left out; try "
              "{file}:{view}"),
            {{"view", views::RowOf(figure_options.views.back()).id},
             {"file", part.script.path_or_id}});
        deck.warnings.push_back(ErrorIn(part.script, warning).message);
        figure_options.views.pop_back();
        drawn = DrawFigureSteps(wanted, ui, figure_options, LogsSize(figure_options, layout));
    }
    if (!drawn.ok()) return ErrorIn(part.script, drawn.error());
    for (const raft::LocalizedText& warning : drawn.value().warnings)
        deck.warnings.push_back(ErrorIn(part.script, warning).message);
    return ComposeFigures(steps, drawn.value(), figure_options, !part.views.empty(), layout,
                          slide_text);
}

// Returns the step's slide without its figure and notes.
Slide SlideTextsOf(const SlideStep& step, const SlideText& slide_text, raft::Language language) {
    const raft::course::Narration page = step.session->narration();
    // A script's title, such as "Replicated is not committed", could answer a question.
    const raft::LocalizedText title = !page.slide.title.empty() ? page.slide.title
                                      : page.is_open_question   ? _("Question")
                                                                : step.session->script().title;
    Slide slide{
        .title = slide_text.Shorten(title.In(language),
                                    {.size = kSlideTitleSize, .font = render::FontKind::kSemiBold},
                                    kSlideWidth - 60, 1),
        .caption = CaptionOf(step, slide_text, language)};
    for (const raft::LocalizedText& point : page.slide.bullet_points)
        slide.bullet_points.push_back(point.In(language));
    return slide;
}

// Returns `figure` below a strip of `height` pixels with the label of its example.
Figure BelowExampleLabel(const Figure& figure, const raft::course::Example& example, float height,
                         raft::Language language, SlideText& slide_text) {
    const Vec2 size = figure.drawing->area().max;
    Figure labeled = slide_text.Blank(size + Vec2{0, height});
    figure.drawing->DrawOn(*labeled.drawing, {0, height});
    views::DrawExampleLabel(slide_text.theme(), *labeled.drawing, example, language,
                            {{2, 0}, {size.x - 2, height - 2}});
    labeled.alt_text = figure.alt_text;
    return labeled;
}

// Appends the slides of steps that have the same layout.
Result<Done> AddSection(std::span<const SlideStep> steps, const DeckPart& part,
                        const DeckOptions& options, SlideText& slide_text, Deck& deck) {
    std::vector<Slide> slides;
    // Under a slide title, the caption states the rule, and needs room for larger text.
    const bool has_slide_title = !steps.front().session->narration().slide.title.empty();
    bool has_long_caption = has_slide_title;
    for (const SlideStep& step : steps) {
        std::size_t line_count = 0;
        for (const std::string& paragraph :
             slides.emplace_back(SlideTextsOf(step, slide_text, options.language)).caption)
            line_count += CaptionLines(paragraph, slide_text);
        has_long_caption = has_long_caption || line_count > 2;
    }
    std::vector<Figure> figures(steps.size());
    const Rect box = (has_long_caption ? kLongCaptionBoxes : kShortCaptionBoxes).figure;
    const std::string view_id = steps.front().session->narration().slide.view_id;
    const bool has_figure = slides.front().bullet_points.empty();
    if (has_figure && part.views.empty() && views::IsSlideDiagram(view_id)) {
        for (std::size_t i = 0; i < steps.size(); ++i) {
            figures[i] = slide_text.Blank(box.max - box.min);
            figures[i].alt_text = slides[i].title;
            views::DrawSlideDiagram(slide_text.theme(), *figures[i].drawing, view_id,
                                    options.language, figures[i].drawing->area());
        }
    } else if (has_figure) {
        const float label_height = steps.front().example.is_numbered ? 32 : 0;
        const SectionLayout layout{.figure_size = box.max - box.min - Vec2{0, label_height},
                                   .has_slide_title = has_slide_title};
        auto drawn_steps = DrawSection(steps, part, options, layout, slide_text, deck);
        if (!drawn_steps.ok()) return Error{drawn_steps.error()};
        figures = std::move(drawn_steps.value());
        for (std::size_t i = 0; i < steps.size() && label_height > 0; ++i)
            figures[i] = BelowExampleLabel(figures[i], steps[i].example, label_height,
                                           options.language, slide_text);
    }
    const std::size_t section =
        deck.slides.empty() ? 0 : deck.slides.back().cluster_section_index + 1;
    for (std::size_t i = 0; i < steps.size(); ++i) {
        Slide& slide = deck.slides.emplace_back(std::move(slides[i]));
        slide.figure = figures[i];
        slide.figure.title = slide.title;
        slide.has_long_caption = has_long_caption;
        slide.cluster_section_index = section;
        slide.speaker_notes = NotesOf(steps[i], figures[i].alt_text, options.language);
    }
    return Done{};
}

// Returns whether two steps can share a layout: they show the same cluster in the same way.
bool InSameSection(const SlideStep& previous, const SlideStep& next, const DeckPart& part) {
    const auto& lines = part.script.script.lines;
    const auto [first, end] = std::minmax(previous.end_line, next.end_line);
    const bool has_slide_title = !next.session->narration().slide.title.empty();
    for (std::size_t i = first; i < end; ++i) {
        const raft::sim::Command& command = lines[i].command;
        if (command.Is<raft::sim::MakeCluster>()) return false;
        if (has_slide_title && EffectOf(command) == raft::sim::CommandEffect::kFigureStyle)
            return false;
    }
    const auto is_text_slide = [](const SlideStep& step) {
        return !step.session->narration().slide.bullet_points.empty();
    };
    return is_text_slide(previous) == is_text_slide(next) &&
           previous.session->narration().slide.view_id == next.session->narration().slide.view_id &&
           OwnViews(previous, part) == OwnViews(next, part);
}

// A part of the deck, and its steps.
struct PartPlan {
    DeckPart part{};
    StepList step_list{};
    std::vector<std::size_t> step_numbers{};
};

Result<PartPlan> PlanPart(DeckPart part, raft::Language language) {
    part.script.saved_session.reset();  // A saved session is then narrated like any other script.
    RemoveInvitation(part.script, language);
    const auto list = ListSteps(part.script);
    if (!list.ok()) return Error{list.error()};
    const auto numbers = SelectSteps(part, list.value().count);
    if (!numbers.ok()) return Error{numbers.error()};
    return PartPlan{std::move(part), list.value(), numbers.value()};
}

// `example` is that of the deck's last picture, and is updated.
Result<Done> AddPart(const PartPlan& plan, const DeckOptions& options, std::size_t slide_count,
                     raft::course::Example& example, SlideText& slide_text, Deck& deck) {
    std::vector<SlideStep> section;
    example.cluster_id = UINT64_MAX;  // No cluster is shared with the previous part.
    for (const std::size_t number : plan.step_numbers) {
        if (options.on_progress)
            options.on_progress(deck.slides.size() + section.size() + 1, slide_count);
        auto step = GoToStep(plan.part.script, plan.step_list, number, plan.step_numbers.size(),
                             options.language);
        if (!step.ok()) return Error{step.error()};
        const session::Session& session = *step.value().session;
        // A step that only asks the student for an action would be a slide without any text.
        if (const raft::course::Narration page = session.narration();
            page.requested_action && page.text.empty() && page.slide.title.empty() &&
            plan.part.step_ranges.empty() && !section.empty())
            continue;
        if (!plan.step_list.has_pages || session.narration().example.number > 0) {
            example = example.Next(ClusterCountAt(session.script().script, step.value().end_line),
                                   session.history(), session.history().cursor());
        }
        step.value().example = example;
        if (!section.empty() && !InSameSection(section.back(), step.value(), plan.part)) {
            if (auto added = AddSection(section, plan.part, options, slide_text, deck); !added.ok())
                return added;
            section.clear();
        }
        section.push_back(std::move(step.value()));
    }
    return AddSection(section, plan.part, options, slide_text, deck);
}

// ---- Whole slides ----

// Returns the largest size, up to that of the title, at which the caption fits into its box. It
// always fits at `kSlideCaptionSize`.
float CaptionSize(const Slide& slide, const SlideText& slide_text) {
    const auto height_at = [&](float size) {
        std::size_t line_count = 0;
        for (const std::string& paragraph : slide.caption)
            line_count += slide_text.Wrap(paragraph, {.size = size}, kSlideWidth).size();
        return static_cast<float>(line_count) * size;
    };
    float size = slide.has_long_caption ? kSlideTitleSize : kSlideCaptionSize;
    while (size > kSlideCaptionSize && height_at(size) > slide.boxes().caption.height()) size -= 1;
    return size;
}

// Draws `slide` with its top left corner at `at`.
void DrawSlide(render::Canvas& canvas, Vec2 at, const Slide& slide, std::size_t number,
               const SlideText& slide_text) {
    const render::Theme& theme = slide_text.theme();
    const float middle = kSlideTitleBox.center().y;
    render::DrawWithSubscripts(canvas, at + Vec2{kSlideTitleBox.min.x, middle}, slide.title,
                               {theme.text, kSlideTitleSize, render::FontKind::kSemiBold});
    canvas.Text(at + Vec2{kSlideTitleBox.max.x, middle}, std::to_string(number),
                {theme.text_muted, 22, render::FontKind::kRegular, render::Align::kRight});
    const SlideBoxes& boxes = slide.boxes();
    if (slide.bullet_points.empty()) {
        slide.figure.drawing->DrawOn(canvas, at + boxes.figure.min);
    } else {
        views::DrawSlidePoints(slide_text.context(), canvas, slide.bullet_points,
                               {at + boxes.figure.min, at + boxes.figure.max - Vec2{0, 14}});
    }
    canvas.Line(at + Vec2{boxes.caption.min.x, boxes.caption.min.y - 5},
                at + Vec2{boxes.caption.max.x, boxes.caption.min.y - 5}, {theme.border, 2});
    at = at + boxes.caption.min + Vec2{0, 2};
    const render::TextStyle caption_style{theme.text, CaptionSize(slide, slide_text)};
    for (const std::string& paragraph : slide.caption)
        at.y = slide_text.Draw(canvas, at, paragraph, caption_style, kSlideWidth);
}

// A title such as "Raft, part 1: Elections" breaks after its colon.
void DrawTitleSlide(render::Canvas& canvas, const std::string& title, const SlideText& slide_text) {
    render::TextStyle style{slide_text.theme().text, 76, render::FontKind::kSemiBold,
                            render::Align::kCenter};
    const auto [heading, topic] = views::SplitPoint(title);
    const std::string text = slide_text.Shorten(std::string(topic), style, kSlideWidth, 7);
    const float height =
        static_cast<float>(slide_text.Wrap(text, style, kSlideWidth).size()) * style.size;
    const float heading_height = heading.empty() ? 0 : 1.3F * style.size;
    const Vec2 at = (kSlideSize + Vec2{0, heading_height - height}) * 0.5F;
    slide_text.Draw(canvas, at, text, style, kSlideWidth);
    style.color = slide_text.theme().accent;
    slide_text.Draw(canvas, at - Vec2{0, heading_height}, heading, style, kSlideWidth);
}

// Draws the notes to the right of the slide, in the largest text that fits.
void DrawSpeakerNotes(render::Canvas& canvas, const Slide& slide, const SlideText& slide_text) {
    const Rect area = Rect{{kSlideSize.x, 0}, {2 * kSlideSize.x, kSlideSize.y}}.Inset(48);
    render::TextStyle style{slide_text.theme().text, 36};
    const auto height = [&] {
        float lines = 0;
        for (const std::string& paragraph : slide.speaker_notes)
            lines +=
                static_cast<float>(slide_text.Wrap(paragraph, style, area.width()).size()) + 0.5F;
        return lines * style.size;
    };
    while (style.size > 8 && height() > area.height()) style.size -= 2;
    Vec2 at = area.min;
    for (const std::string& paragraph : slide.speaker_notes)
        at.y = slide_text.Draw(canvas, at, paragraph, style, area.width()) + style.size / 2;
}

}  // namespace

Result<Deck> DrawDeck(const std::vector<DeckPart>& parts, const DeckOptions& options) {
    std::vector<PartPlan> plans;
    std::size_t slide_count = 0;
    for (const DeckPart& part : parts) {
        auto plan = PlanPart(part, options.language);
        if (!plan.ok()) return Error{plan.error()};
        slide_count += plans.emplace_back(std::move(plan.value())).step_numbers.size();
    }
    if (slide_count > kSlidesMax) {
        return Error{raft::FormatText(
            _("a deck can have at most {most} slides, not {n}; choose fewer steps"),
            {{"most", kSlidesMax}, {"n", slide_count}})};
    }
    Deck deck{.title = options.title, .language = options.language};
    const DeckPart& first_part = parts.front();
    if (deck.title.empty() && parts.size() == 1 && first_part.step_ranges.empty() &&
        session::IsLecture(first_part.script))
        deck.title = first_part.script.title.In(options.language);
    SlideText slide_text;
    raft::course::Example example{
        .is_numbered = parts.size() > 1 || !std::ranges::is_sorted(plans.front().step_numbers) ||
                       raft::course::HasSeveralExamples(first_part.script.script)};
    for (const PartPlan& plan : plans) {
        const auto added = AddPart(plan, options, slide_count, example, slide_text, deck);
        if (!added.ok()) return Error{added.error()};
    }
    return deck;
}

std::vector<Figure> DrawDeckPages(const Deck& deck, bool include_notes) {
    SlideText slide_text;
    const Vec2 size{kSlideSize.x * (include_notes ? 2.0F : 1.0F), kSlideSize.y};
    std::vector<Figure> pages;
    if (!deck.title.empty())
        DrawTitleSlide(*pages.emplace_back(slide_text.Blank(size)).drawing, deck.title, slide_text);
    std::size_t number = 0;  // The title slide does not count, because the window has none.
    for (const Slide& slide : deck.slides) {
        render::DisplayList& page = *pages.emplace_back(slide_text.Blank(size)).drawing;
        DrawSlide(page, {}, slide, ++number, slide_text);
        if (include_notes) DrawSpeakerNotes(page, slide, slide_text);
    }
    pages.front().title = deck.title.empty() ? deck.slides.front().title : deck.title;
    return pages;
}

Figure DrawDeckOverview(const Deck& deck) {
    constexpr std::size_t kColumns = 2;
    SlideText slide_text;
    const std::size_t count = std::min(deck.slides.size(), kColumns * kColumns);
    const auto corner = [](std::size_t column, std::size_t row) {
        return Vec2{kSlideSize.x * static_cast<float>(column),
                    kSlideSize.y * static_cast<float>(row)};
    };
    Figure figure = slide_text.Blank(corner(std::min(count, kColumns), (count + 1) / kColumns));
    for (std::size_t i = 0; i < count; ++i) {
        const Vec2 at = corner(i % kColumns, i / kColumns);
        DrawSlide(*figure.drawing, at, deck.slides[i], i + 1, slide_text);
        figure.drawing->StrokeRect({at, at + kSlideSize}, 0, {slide_text.theme().border, 6});
    }
    return figure;
}

}  // namespace app::exports
