// The lesson screen, and the narration strip that scenarios also use.
//
// A lesson shows one illustration, a short text and one next step at a time.
#include <algorithm>
#include <array>
#include <cctype>
#include <cmath>
#include <cstdlib>
#include <functional>
#include <limits>
#include <numeric>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "raft/base/text.h"
#include "raft/sim/script/bug_table.h"
#include "raft/sim/script/lesson_commands.h"
#include "raft/sim/script/protocol_commands.h"
#include "raft/sim/script/script.h"
#include "raft/sim/script/setup_commands.h"
#include "render/actions/actions.h"
#include "render/course/definitions.h"
#include "render/course/large_text.h"
#include "render/course/lesson.h"
#include "render/course/scrubber.h"
#include "render/html/html_page.h"
#include "render/picture/cluster_display.h"
#include "render/picture/log_row.h"
#include "render/picture/ring_layout.h"
#include "render/state/views.h"

namespace render::views {

namespace {

using Part = raft::sim::ScreenPart;
using State = Narration::State;
using Navigation = NarratorRequest::Kind;

// ---- The narration strip ----

// Returns whether the scrubber's milestones replace the page's text, which describes a later state.
bool IsReplaying(const View& view) {
    return view.app_state.scrubber.is_rewound && !view.app_state.scrubber.hides_milestones;
}

// Returns whether the strip shows answer buttons.
bool OffersChoices(const Narration& narration) {
    const bool awaits_answer = narration.state == State::kQuestion ||
                               narration.state == State::kTask || narration.solution_step;
    return awaits_answer && !narration.choices.empty();
}

// Returns the offered choices, or else those of the answer being explained. A `narrow` strip has
// room only for the marked ones of these.
std::vector<Narration::Choice> ChoicesOf(const Narration& narration, bool narrow) {
    if (OffersChoices(narration)) return narration.choices;
    std::vector<Narration::Choice> choices = narration.judged_answer.choices;
    std::erase_if(choices,
                  [&](const auto& one) { return narrow && !one.is_correct && !one.was_chosen; });
    return choices;
}

// Returns whether the lesson is homework that has not been handed in yet.
bool IsToBeHandedIn(const View& view) {
    return view.app_state.narration.is_homework && view.ui.hand_in_confirmation.empty();
}

// Returns the lesson right after the open one, if the core path skips it; otherwise null.
const Scenario* SkippedLesson(const View& view) {
    const auto& scenarios = view.app_state.scenarios;
    const auto open_lesson =
        std::ranges::find(scenarios, view.app_state.script_path_or_id, &Scenario::id);
    if (open_lesson == scenarios.end() || view.app_state.package != nullptr) return nullptr;
    const auto next = std::ranges::find_if(open_lesson + 1, scenarios.end(), &Scenario::InCourse);
    const bool is_skipped =
        next != scenarios.end() && next->id != view.app_state.narration.next_lesson_id;
    return is_skipped ? &*next : nullptr;
}

void ShowAllPanels(const View& view) {
    view.ui.shows_all_panels = true;
}

void OpenPalette(const View& view) {
    view.ui.Open(Dialog::kPalette);
}

void OpenHandIn(const View& view) {
    view.ui.Open(Dialog::kHandIn);
}

// Lays out and draws a page's texts, its choices and the row of buttons below them.
class NarrationStrip {
  public:
    // `area` is the preferred size. If the page does not fit, the font shrinks a little, then the
    // strip grows upwards to at most `max_height`, and then the font shrinks further. Notes that
    // appear during a task take the place of older text instead, so that the illustration stays
    // where it is. With large text nothing shrinks or is displaced, and the strip scrolls.
    NarrationStrip(const View& view, const Rect& area, float max_height)
        : view_(view),
          theme_(view.theme),
          narration_(view.app_state.narration),
          area_(area.Inset(view.theme.spacing.medium)),
          scrolls_(UsesLargeText(view)),
          choices_(ChoicesOf(narration_, IsPhoneWidth(area_.width(), theme_.scale))),
          texts_(Texts()) {
        const float height_limit = std::max(max_height - 2 * theme_.spacing.medium, area_.height());
        const bool is_compact =
            IsOnPhone() || ImGui::GetIO().DisplaySize.y < 600 * UnzoomedScale(view);
        const float usual_scale = !view.shows_controls ? 1.3F
                                  : is_compact         ? 1
                                                       : 1.15F * LessonMagnification(view);
        const float slack = theme_.spacing.small;  // The gap below the last line.
        float needed_height = 0;
        for (const float shrink : {1.0F, 0.92F, 0.85F, 0.78F, 0.7F, 0.6F}) {
            font_scale_ = usual_scale * shrink;
            choice_columns_ = ChoiceColumns();
            choice_height_ = ChoiceHeight();
            needed_height = FitTexts(height_limit);
            // A slightly smaller font disturbs less than a picture that moves. A video's strip
            // keeps its height for as long as the text is large.
            const bool keeps_height = view.shows_controls ? shrink > 0.85F : font_scale_ > 1.1F;
            if (scrolls_ || needed_height <= (keeps_height ? area_.height() + slack : height_limit))
                break;
        }
        if (needed_height > area_.height() + slack)
            area_.min.y = area_.max.y - std::min(needed_height, height_limit);
    }

    [[nodiscard]] static PageContent ContentOf(const View& view) {
        const NarrationStrip strip(view);
        return {strip.texts_,          strip.choices_,          OffersChoices(strip.narration_),
                strip.StepBackLabel(), strip.MainButtonLabel(), strip.Links(false)};
    }

    // The bounds that the strip needs, including its padding.
    [[nodiscard]] Rect bounds() const { return area_.Inset(-theme_.spacing.medium); }

    // Moves the strip vertically, so that its bounds begin at `top`.
    void MoveTo(float top) {
        const Vec2 shift{0, top - bounds().min.y};
        area_ = {area_.min + shift, area_.max + shift};
    }

    void Draw() {
        scrolls_ ? BeginScrollingText(view_, "###telling", bounds(), ContentKey())
                 : BeginPanel("###telling", bounds(), theme_.panel_fill);
        ImguiCanvas canvas = WindowCanvas(view_);
        canvas_ = &canvas;
        canvas_->Line(bounds().min, {bounds().max.x, bounds().min.y},
                      {theme_.border, theme_.thin_stroke});
        if (scrolls_) {
            canvas_->PushClip(bounds());
            MoveTo(bounds().min.y - ImGui::GetScrollY());
            const float height = TextHeight() + ChoicesHeight() + FooterHeight();
            // As in the constructor, the gap below the last line is not needed.
            area_.max.y = std::max(area_.max.y, area_.min.y + height - theme_.spacing.small);
        }
        const float footer_top = area_.max.y - FooterHeight();
        const float spare_height =
            std::max(footer_top - area_.min.y - TextHeight() - ChoicesHeight(), 0.0F);
        // Every page starts at the same place, except in a video, where it is a centered caption.
        const float margin = IsNarrow() ? 0 : std::min(spare_height / 2, theme_.spacing.medium);
        const float bottom =
            DrawTexts(area_.min.y + (view_.shows_controls ? margin : spare_height / 2));
        DrawChoices(bottom + std::min(spare_height / 2, theme_.spacing.tight));
        DrawFooter({{area_.min.x, footer_top}, area_.max});
        if (scrolls_) canvas_->PopClip();
        canvas_ = nullptr;
        scrolls_ ? EndScrollingText(area_.max.y + theme_.spacing.small) : EndPanel();
    }

  private:
    static constexpr float kLineSpacing = 1.2F;  // Line spacing as a multiple of the font size.
    // The font size of labels and hints, as `Text::size_factor`.
    static constexpr float kMinorFontScale = 0.85F;

    using Text = PageText;

    // Only for `ContentOf`: a strip that is never narrow, and has no layout.
    explicit NarrationStrip(const View& view)
        : view_(view),
          theme_(view.theme),
          narration_(view.app_state.narration),
          area_{{}, {std::numeric_limits<float>::max(), 0}},
          scrolls_(false),
          choices_(ChoicesOf(narration_, false)),
          texts_(Texts()) {}

    [[nodiscard]] bool IsNarrow() const { return IsPhoneWidth(area_.width(), theme_.scale); }
    // Returns whether the strip is as narrow as a phone, and not only because of large text.
    [[nodiscard]] bool IsOnPhone() const {
        return scrolls_ ? IsPhoneWidth(WindowSize().x, UnzoomedScale(view_)) : IsNarrow();
    }

    // Returns a value that changes when there is new text to read from its beginning.
    [[nodiscard]] std::size_t ContentKey() const {
        return std::hash<std::string>()(
            std::to_string(narration_.page) + " " +
            std::to_string(static_cast<int>(narration_.judged_answer.verdict)) +
            (narration_.state == State::kTaskDone ? " done " : " ") +
            (texts_.empty() ? "" : texts_.front().content));
    }

    void Add(std::vector<Text>& texts, const raft::LocalizedText& phrase, Color color,
             float size_factor = 1, FontKind font = FontKind::kSemiBold) const {
        std::string content = ForPointingDevice(view_, view_.translator.Say(phrase));
        if (!content.empty()) texts.push_back({std::move(content), color, size_factor, font});
    }

    // Adds a line about the progress of a task.
    void AddTaskNote(std::vector<Text>& texts, const raft::LocalizedText& note, Color color,
                     int eviction_priority = 0) const {
        if (note.empty()) return;
        Add(texts, note, color, kMinorFontScale, FontKind::kRegular);
        texts.back().is_transient = true;
        texts.back().eviction_priority = eviction_priority;
    }

    // Adds the verdict on the last answer, after its question unless the page shows that anyway.
    void AddVerdict(std::vector<Text>& texts) const {
        const Narration::JudgedAnswer& judged = narration_.judged_answer;
        const auto verdict = judged.verdict;
        if (verdict == Narration::Verdict::kNone) return;
        const bool adds_question =
            !judged.question.empty() &&
            judged.question !=
                (narration_.feedback.empty() ? narration_.prompt : narration_.feedback);
        if (adds_question) Add(texts, judged.question, theme_.text_muted, kMinorFontScale);
        const std::size_t count = texts.size();
        Add(texts, VerdictText(judged),
            verdict == Narration::Verdict::kRight   ? theme_.success
            : verdict == Narration::Verdict::kWrong ? theme_.alarm
                                                    : theme_.text,
            kMinorFontScale);
        if (texts.size() > count) texts.back().continues_line = adds_question;
    }

    void AddMilestones(std::vector<Text>& texts) const {
        const std::vector<std::string> sentences = LatestMilestones(view_);
        for (const std::string& sentence : sentences) {
            const bool is_latest = &sentence == &sentences.back();
            texts.push_back(
                {sentence, is_latest ? theme_.text : theme_.text_muted, 1, FontKind::kRegular});
        }
    }

    [[nodiscard]] std::vector<Text> Texts() const {
        std::vector<Text> texts;
        if (narration_.in_sandbox) {
            Add(texts, _("This is your own run."), theme_.accent);
            // The caption names fields that the course may not have introduced.
            if (IsOwnRun(view_) && !CaptionIsError(view_)) {
                AddMilestones(texts);
            } else {
                Add(texts, raft::LocalizedText(CaptionText(view_)), theme_.text, 1,
                    FontKind::kRegular);
            }
        } else if (IsReplaying(view_)) {
            Add(texts, _("Replay. Move the slider to its end to return to the text."),
                theme_.text_muted, kMinorFontScale, FontKind::kRegular);
            AddMilestones(texts);
        } else if (narration_.solution_step) {
            const bool runs_time =
                KindOf(narration_.solution_step->command) == raft::sim::CommandKind::kTime;
            Add(texts, narration_.prompt, theme_.accent);
            Add(texts,
                runs_time                                     ? _("The simulation is running.")
                : IsAction(narration_.solution_step->command) ? _("Watch the pointer.")
                                                              : _("That completes the task."),
                theme_.text, kMinorFontScale);
        } else if (!narration_.feedback.empty()) {
            const bool repeats_question = narration_.feedback == narration_.prompt;
            if (!repeats_question) AddVerdict(texts);
            Add(texts, narration_.feedback, theme_.text, 1, FontKind::kRegular);
            if (repeats_question) AddVerdict(texts);
        } else if (narration_.state == State::kEnded && !narration_.is_scene) {
            AddVerdict(texts);
            if (!narration_.paper_section.empty() && !narration_.takeaway.empty()) {
                Add(texts,
                    raft::FormatText(
                        _("The rule ({source})"),
                        {{"source", CitationText(narration_.paper_section, view_.ui.language)}}),
                    theme_.text_muted, kMinorFontScale);
            }
            Add(texts,
                narration_.takeaway.empty() ? _("You have reached the end.") : narration_.takeaway,
                theme_.text);
            // The question leads to the lesson right after this one.
            const Scenario* const skipped = SkippedLesson(view_);
            Add(texts,
                skipped == nullptr
                    ? narration_.next_lesson_teaser
                    : raft::FormatText(_("Optional lesson {n}: {question}"),
                                       {{"n", skipped->lesson_number},
                                        {"question", narration_.next_lesson_teaser}}),
                theme_.accent, kMinorFontScale, FontKind::kRegular);
            // A wider screen has the result above the illustration.
            if ((IsNarrow() || scrolls_) && view_.shows_controls)
                Add(texts, ResultText(narration_.score), theme_.text_muted, kMinorFontScale,
                    FontKind::kRegular);
            Add(texts, view_.ui.hand_in_confirmation, theme_.success, kMinorFontScale);
        } else {
            AddVerdict(texts);
            narration_.state == State::kTaskDone ? AddSolvedTaskTexts(texts) : AddPageTexts(texts);
        }
        return texts;
    }

    void AddSolvedTaskTexts(std::vector<Text>& texts) const {
        Add(texts, narration_.prompt, theme_.text_muted, kMinorFontScale);
        Add(texts, _("Task complete."), theme_.success);
        Add(texts, narration_.text, theme_.text, 1, FontKind::kRegular);
    }

    void AddPageTexts(std::vector<Text>& texts) const {
        const bool is_advancing = narration_.state == State::kAnimating;
        // A video plays the way to the next page slowly, and describes its events.
        Add(texts,
            is_advancing && view_.ui.slide ? raft::LocalizedText(CaptionText(view_))
                                           : narration_.text,
            is_advancing ? theme_.text_muted : theme_.text, 1, FontKind::kRegular);
        if (!narration_.text.empty() && !is_advancing) texts.back().eviction_priority = 1;
        if (!is_advancing) Add(texts, narration_.prompt, theme_.accent);
        if (const auto* const action = RequestedActionOf(view_)) {
            Add(texts, action->prompt, theme_.accent);
            texts.back().is_action = true;
        }
        if (!is_advancing && narration_.is_multi_select)
            Add(texts, _("Select all that apply."), theme_.text_muted, kMinorFontScale,
                FontKind::kRegular);
        if (StacksFooter() && view_.AsksForTarget())
            Add(texts, _("Select your answer in the picture."), theme_.text_muted, kMinorFontScale,
                FontKind::kRegular);
        if (view_.shows_controls && TimersHeld()) {
            Add(texts, _("Here a server times out only when you trigger it, from its menu."),
                theme_.text_muted, kMinorFontScale, FontKind::kRegular);
            texts.back().eviction_priority = 2;
        }
        if (narration_.state == State::kTask) {
            for (const raft::LocalizedText& hint : narration_.hints) {
                AddTaskNote(texts, raft::FormatText(_("Hint: {hint}"), {{"hint", hint}}),
                            theme_.text, &hint == &narration_.hints.back() ? 0 : 3);
            }
            AddTaskNote(texts,
                        narration_.solution_was_shown && narration_.unmet_goal_text.empty()
                            ? _("Now it is your turn.")
                            : narration_.unmet_goal_text,
                        theme_.text_muted);
        }
        if (narration_.lesson_link && view_.shows_controls) {
            const auto& link = *narration_.lesson_link->As<raft::sim::LessonLink>();
            texts.push_back({view_.translator.Say(link.text) + " →", theme_.accent, kMinorFontScale,
                             FontKind::kSemiBold, link.command_line});
        }
    }

    // Returns whether to explain that election timers are held. In such tasks the student decides
    // who is elected and when, and would otherwise wait forever.
    [[nodiscard]] bool TimersHeld() const {
        const auto is_held = [](const auto& server) { return server.held_timers().election; };
        if (narration_.state != State::kTask ||
            !std::ranges::all_of(view_.cluster.servers(), is_held)) {
            return false;
        }
        return !view_.cluster.leader() ||
               std::ranges::any_of(narration_.solution,
                                   &raft::sim::Command::Is<raft::sim::FireTimeout>);
    }

    [[nodiscard]] float SizeOf(const Text& text) const {
        return theme_.font_size.title * font_scale_ * text.size_factor;
    }

    [[nodiscard]] float ColumnWidth() const {
        return std::min(area_.width(), 960 * theme_.scale * LessonMagnification(view_));
    }

    // Returns the room around a text that may become a button.
    [[nodiscard]] Vec2 PaddingOf(const Text& text) const {
        return text.is_action ? Vec2{theme_.spacing.medium, theme_.spacing.tight} : Vec2{};
    }

    [[nodiscard]] std::vector<std::string> LinesOf(const Text& text) const {
        const auto lines = WrapLines(FontOf(view_.fonts, text.font), SizeOf(text), text.content,
                                     ColumnWidth() - 3 * PaddingOf(text).x);
        return {lines.begin(), lines.end()};
    }

    [[nodiscard]] float ParagraphGap() const { return 6 * theme_.scale; }

    [[nodiscard]] float ParagraphHeight(const Text& text) const {
        return static_cast<float>(LinesOf(text).size()) * SizeOf(text) * kLineSpacing +
               ParagraphGap() + 2 * PaddingOf(text).y;
    }

    // Returns the x offset at which `shown_texts_[i]` continues the line before it, or 0 if it
    // starts a line of its own.
    [[nodiscard]] float IndentOf(std::size_t i) const {
        if (i == 0 || !shown_texts_[i].continues_line || !view_.shows_controls) return 0;
        const auto width = [&](const Text& text, const std::string& line) {
            return WindowCanvas(view_).MeasureText(line, {{}, SizeOf(text), text.font}).x;
        };
        const Text& previous = shown_texts_[i - 1];
        const float indent = width(previous, LinesOf(previous).back()) + SizeOf(previous) / 2;
        return indent + width(shown_texts_[i], shown_texts_[i].content) <= ColumnWidth() ? indent
                                                                                         : 0;
    }

    [[nodiscard]] float TextHeight() const {
        float height = 0;
        for (std::size_t i = 0; i < shown_texts_.size(); ++i)
            height += IndentOf(i) > 0 ? 0 : ParagraphHeight(shown_texts_[i]);
        return height;
    }

    // Chooses `shown_texts_`. Returns the height that the strip needs, without its padding.
    float FitTexts(float height_limit) {
        const float controls_height = ChoicesHeight() + FooterHeight();
        shown_texts_ = texts_;
        float permanent_height = controls_height + TextHeight();
        for (const Text& text : texts_)
            permanent_height -= text.is_transient ? ParagraphHeight(text) : 0;
        if (narration_.state != State::kTask || permanent_height > height_limit || scrolls_)
            return TextHeight() + controls_height;
        // The reminder comes unasked, and so must not displace what the student is reading.
        const float reminder_height = (IsNarrow() ? 2.0F : 1.0F) * theme_.font_size.title *
                                      font_scale_ * kMinorFontScale * kLineSpacing;
        const float available_height = Clamp(permanent_height + reminder_height + ParagraphGap(),
                                             area_.height(), height_limit);
        while (TextHeight() + controls_height > available_height + 1) {
            const auto evicted_text =
                std::ranges::max_element(shown_texts_, {}, &Text::eviction_priority);
            if (evicted_text == shown_texts_.end() || evicted_text->eviction_priority == 0)
                return TextHeight() + controls_height;
            shown_texts_.erase(evicted_text);
        }
        return available_height;
    }

    // Returns whether the main button has a row of its own, with the links in further rows.
    [[nodiscard]] bool StacksFooter() const {
        return scrolls_ && area_.width() < 760 * theme_.scale;
    }

    [[nodiscard]] float FooterHeight() const {
        return view_.shows_controls ? 38 * theme_.scale : 0;
    }

    // Draws the prompt of an action without a mark in the picture, such as a client request, as the
    // button that performs it. `at` is its top at the alignment of `style`.
    void DrawActionButton(const Text& text, const TextStyle& style, Vec2 at) {
        const std::vector<std::string> lines = LinesOf(text);
        const Vec2 padding = PaddingOf(text);
        Vec2 size{0, ParagraphHeight(text) - ParagraphGap()};
        for (const std::string& line : lines)
            size.x = std::max(size.x, canvas_->MeasureText(line, style).x + 2 * padding.x);
        at.x -= size.x * AlignFraction(style.align);
        const Rect box{at, at + size};
        if (InvisibleButtonAt("###action-button", box)) AdvanceNarration(view_);
        if (ImGui::IsItemHovered()) ImGui::SetMouseCursor(ImGuiMouseCursor_Hand);
        FramedRect(*canvas_, box, theme_.corner_radius_large,
                   ImGui::IsItemHovered() ? theme_.hover_fill : theme_.accent_soft,
                   {theme_.accent, theme_.normal_stroke});
        at = at + padding + Vec2{0, style.size * kLineSpacing / 2};
        for (const std::string& line : lines) {
            canvas_->Text(at, line, {style.color, style.size, style.font});
            at.y += style.size * kLineSpacing;
        }
        DrawPointerArrow(*canvas_, theme_, box.max - Vec2{8, 16} * theme_.scale, theme_.accent);
    }

    // Draws the texts and returns the bottom y.
    float DrawTexts(float top) {
        const Align align = view_.shows_controls ? Align::kLeft : Align::kCenter;
        const float left = area_.center().x + ColumnWidth() * (AlignFraction(align) - 0.5F);
        for (std::size_t i = 0; i < shown_texts_.size(); ++i) {
            const Text& text = shown_texts_[i];
            const float x = left + IndentOf(i);
            if (x > left) top -= ParagraphHeight(text);
            const TextStyle style{text.color, SizeOf(text), text.font, align};
            if (text.is_action && view_.ViewState<ActionMarks>().marks.empty()) {
                DrawActionButton(text, style, {x, top});
                top += ParagraphHeight(text);
                continue;
            }
            const float pitch = style.size * kLineSpacing;
            const std::vector<std::string> lines = LinesOf(text);
            if (text.command.empty())
                DrawLinesWithTerms(view_, *canvas_, lines, {x, top + pitch / 2}, pitch, style);
            for (const std::string& line_height : lines) {
                if (!text.command.empty())
                    DrawCommandLink(text.command, line_height, {x, top + pitch / 2}, style);
                top += pitch;
            }
            top += ParagraphGap();
        }
        return top;
    }

    // Makes `content` a link that runs `command_line` as if it were typed.
    void DrawCommandLink(const std::string& command_line, const std::string& content, Vec2 at,
                         const TextStyle& style) {
        if (TextLink(view_, ("###link-" + content).c_str(), content, at, style).clicked)
            RunTypedLine(view_, command_line);
    }

    // Returns whether keys are named on the controls. A phone has no keyboard.
    [[nodiscard]] bool ShowsKeyHints() const {
        return view_.shows_controls && !view_.ui.is_touch_input && !IsNarrow();
    }

    // Returns whether every choice fits on one line if `columns` of them share a row.
    [[nodiscard]] bool ChoicesFitIn(std::size_t columns) const {
        const float width = area_.width() / static_cast<float>(columns) - 64 * theme_.scale;
        const TextStyle style{
            {}, theme_.font_size.title * font_scale_ * kMinorFontScale, FontKind::kSemiBold};
        return std::ranges::none_of(choices_, [&](const Narration::Choice& choice) {
            const std::string text = view_.translator.Say(choice.text);
            return !choice.detail.empty() || IsLogChoice(text) ||
                   WindowCanvas(view_).MeasureText(text, style).x > width;
        });
    }

    // Returns how many choices share a row. On a phone, each further row shrinks the illustration.
    [[nodiscard]] std::size_t ChoiceColumns() const {
        const std::size_t count = std::max<std::size_t>(choices_.size(), 1);
        if (!IsNarrow() || ChoicesFitIn(count)) return count;
        return count > 2 && ChoicesFitIn(2) ? 2 : 1;
    }

    [[nodiscard]] std::size_t ChoiceRows() const {
        return (choices_.size() + choice_columns_ - 1) / choice_columns_;
    }

    // The width of the row of choices.
    [[nodiscard]] float ChoicesWidth() const {
        return choices_.size() > 3 ? std::min(area_.width(), ColumnWidth() * 1180 / 960)
                                   : ColumnWidth();
    }

    [[nodiscard]] float ChoiceWidth() const {
        const auto count = static_cast<float>(choice_columns_);
        return (ChoicesWidth() - theme_.spacing.medium * (count - 1)) / count;
    }

    // Returns the wrapped label of a choice, followed by its detail in a smaller font.
    [[nodiscard]] std::vector<Text> ChoiceLines(const Narration::Choice& choice) const {
        // The margins hold the key cap and the check mark.
        const float margin = 26 * theme_.scale;
        const float width = std::max(ChoiceWidth() - 2 * margin, theme_.font_size.title);
        std::vector<Text> parts;
        Add(parts, choice.text, theme_.text, kMinorFontScale);
        Add(parts, choice.detail, theme_.text_muted, 0.72F, FontKind::kRegular);
        std::vector<Text> lines;
        for (const Text& part : parts) {
            for (const std::string_view line :
                 WrapLines(FontOf(view_.fonts, part.font), SizeOf(part), part.content, width))
                lines.push_back({std::string(line), part.color, part.size_factor, part.font});
        }
        return lines;
    }

    [[nodiscard]] float HeightOf(const std::vector<Text>& lines) const {
        float height = 0;
        for (const Text& line : lines) height += SizeOf(line);
        return height;
    }

    // Returns the height of the tallest choice, which all of them get.
    [[nodiscard]] float ChoiceHeight() const {
        float height =
            (OffersChoices(narration_) && ChoiceRows() == 1 ? 46.0F : 36.0F) * theme_.scale;
        for (const Narration::Choice& choice : choices_) {
            if (IsLogChoice(choice.text.english())) continue;  // It shrinks to one line.
            height = std::max(height, HeightOf(ChoiceLines(choice)) + theme_.spacing.medium);
        }
        return height;
    }

    [[nodiscard]] float ChoicesHeight() const {
        return static_cast<float>(ChoiceRows()) * (choice_height_ + theme_.spacing.small);
    }

    void DrawChoices(float top) {
        if (choices_.empty()) return;
        const Vec2 size{ChoiceWidth(), choice_height_};
        const Vec2 pitch = size + Vec2{theme_.spacing.medium, theme_.spacing.small};
        const std::vector<int> digits = DigitsFor(choices_);
        const float left = area_.center().x - ChoicesWidth() / 2;
        for (std::size_t i = 0; i < choices_.size(); ++i) {
            const Narration::Choice& choice = choices_[i];
            const std::size_t row = i / choice_columns_;
            const Vec2 corner{left + pitch.x * static_cast<float>(i % choice_columns_),
                              top + pitch.y * static_cast<float>(row)};
            const Rect box{corner, corner + size};
            view_.ViewState<LessonLayout>().choice_centers.push_back(box.center());
            if (!OffersChoices(narration_)) {
                DrawJudged(choice, box);
                continue;
            }
            const std::string id = "###choice-" + std::to_string(i + 1);
            const bool clicked = InvisibleButtonAt(id.c_str(), box);
            const bool hovered = ImGui::IsItemHovered();
            FramedRect(*canvas_, box, theme_.corner_radius,
                       hovered ? theme_.hover_fill : theme_.button_fill,
                       {hovered ? theme_.accent : theme_.border, theme_.normal_stroke});
            const bool is_current_setting =
                choice.option_command &&
                *choice.option_command ==
                    raft::sim::ValueOf(view_.cluster.options(),
                                       choice.option_command->As<raft::sim::SetOption>()->name);
            if (is_current_setting || choice.is_selected)
                DrawRowHighlight(*canvas_, theme_, box, theme_.corner_radius, true);
            if (narration_.is_multi_select) DrawCheckBox(choice.is_selected, box);
            const Color text_color = choice.was_chosen ? theme_.text_muted : theme_.text;
            DrawChoice(choice, box, text_color);
            DrawKey(digits[i], box);
            if (clicked && !narration_.solution_step) Choose(view_, i);
        }
    }

    void DrawCheckBox(bool checked, const Rect& box) {
        const Vec2 half{8 * theme_.scale, 8 * theme_.scale};
        const Vec2 center{box.min.x + 2 * half.x, box.center().y};
        FramedRect(*canvas_, {center - half, center + half}, theme_.corner_radius_small,
                   checked ? theme_.accent : theme_.button_fill,
                   {checked ? theme_.accent : theme_.text_muted, theme_.thin_stroke});
        if (checked) DrawIcon(*canvas_, Icon::kCheck, center, 1.5F * half.x, theme_.text_on_accent);
    }

    // Draws a choice of an answered question, marked as right, partly right or wrongly chosen.
    // Where several could be selected, the selected ones are filled, and a missed one is dashed.
    void DrawJudged(const Narration::Choice& choice, const Rect& box) {
        const bool is_marked = choice.is_correct || choice.was_chosen;
        const Color border_color = choice.is_correct        ? theme_.success
                                   : choice.is_partly_right ? theme_.text_muted
                                   : choice.was_chosen      ? theme_.alarm
                                                            : theme_.border;
        Stroke border{border_color, is_marked ? theme_.normal_stroke : theme_.thin_stroke};
        if (narration_.judged_answer.is_multi_select && choice.was_chosen) {
            canvas_->FillRect(box, theme_.corner_radius, theme_.accent_soft);
        } else if (narration_.judged_answer.is_multi_select && choice.is_correct &&
                   std::ranges::any_of(choices_, &Narration::Choice::was_chosen)) {
            border.dash_length = border.gap_length = theme_.spacing.tight;
        }
        canvas_->StrokeRect(box, theme_.corner_radius, border);
        const float icon_size = 15 * theme_.scale;
        if (is_marked) {
            const Icon icon = choice.is_correct        ? Icon::kCheck
                              : choice.is_partly_right ? Icon::kMinus
                                                       : Icon::kCross;
            DrawIcon(*canvas_, icon, {box.min.x + icon_size, box.center().y}, icon_size,
                     border_color);
        }
        DrawChoice(choice, box, is_marked ? theme_.text : theme_.text_muted);
    }

    // Draws the choice's digit as a key cap.
    void DrawKey(int digit, const Rect& box) {
        if (digit == kNoDigit || !ShowsKeyHints() || !view_.ui.uses_single_key_shortcuts) return;
        const float half_size = theme_.font_size.small * 0.6F;
        const Vec2 at =
            box.max - Vec2{half_size, half_size} - Vec2{theme_.spacing.tight, theme_.spacing.tight};
        canvas_->StrokeRect({at - Vec2{half_size, half_size}, at + Vec2{half_size, half_size}},
                            theme_.corner_radius_small, {theme_.text_muted, theme_.thin_stroke});
        canvas_->Text(
            at, std::to_string(digit),
            {theme_.text_muted, theme_.font_size.tiny, FontKind::kSemiBold, Align::kCenter});
    }

    void DrawChoice(const Narration::Choice& choice, const Rect& box, Color text_color) {
        const std::string text = view_.translator.Say(choice.text);
        if (IsLogChoice(text))
            return DrawLogChoice(
                text, box,
                {text_color, theme_.font_size.large, FontKind::kSemiBold, Align::kCenter});
        const std::vector<Text> lines = ChoiceLines(choice);
        float top = box.center().y - HeightOf(lines) / 2;
        for (const Text& line : lines) {
            const Color color = line.font == FontKind::kRegular ? line.color : text_color;
            canvas_->Text({box.center().x, top + SizeOf(line) / 2}, line.content,
                          {color, SizeOf(line), line.font, Align::kCenter});
            top += SizeOf(line);
        }
    }

    [[nodiscard]] bool IsExercise() const { return narration_.kind == RunKind::kExercise; }

    // Draws a choice such as "No. Log: [1:x=1 2:y=2]" with the bracketed part as log cells.
    void DrawLogChoice(std::string_view text, const Rect& box, const TextStyle& style) {
        struct Cell {
            std::string label{};
            std::size_t hue = 0;
        };
        const std::size_t open_bracket = text.find('[');
        const std::string_view prefix = text.substr(0, open_bracket);
        std::vector<Cell> cells;
        const auto entries = text.substr(open_bracket + 1, text.find(']') - open_bracket - 1);
        for (const std::string_view entry : raft::SplitWords(entries)) {
            const std::size_t colon = entry.find(':');
            const std::size_t hue = HueOf(std::strtoull(entry.data(), nullptr, 10));
            cells.push_back({std::string(entry.substr(colon + 1)), hue});
        }
        // The margins keep the log clear of the key cap.
        const float available_width = box.width() - 2 * 22 * theme_.scale;
        const auto count = static_cast<float>(std::max<std::size_t>(cells.size(), 1));
        // Shrink the text first, since the log is the answer.
        TextStyle prefix_style = style;
        while (prefix_style.size > theme_.font_size.tiny / 2 &&
               canvas_->MeasureText(prefix, prefix_style).x + count * 18 * theme_.scale >
                   available_width) {
            prefix_style.size -= 1;
        }
        const float prefix_width = canvas_->MeasureText(prefix, prefix_style).x;
        const float cell_height = std::min(box.height() * 0.6F, 30 * theme_.scale);
        const float cell_width =
            Clamp((available_width - prefix_width) / count, 6.0F, cell_height * 1.6F);
        Vec2 at = box.center() -
                  Vec2{(prefix_width + cell_width * static_cast<float>(cells.size())) / 2, 0};
        canvas_->Text(at, prefix, {prefix_style.color, prefix_style.size, prefix_style.font});
        at.x += prefix_width;
        for (const Cell& cell : cells) {
            const Rect cell_box{{at.x + 1, at.y - cell_height / 2},
                                {at.x + cell_width - 1, at.y + cell_height / 2}};
            const TermHue& hue = theme_.Term(cell.hue);
            FramedRect(*canvas_, cell_box, theme_.corner_radius_small, hue.fill,
                       {hue.outline, theme_.thin_stroke});
            TextStyle label_style{theme_.text_on_term, style.size * 0.8F, FontKind::kSemiBold,
                                  Align::kCenter};
            const float label_width = canvas_->MeasureText(cell.label, label_style).x;
            if (label_width > cell_width - 4) label_style.size *= (cell_width - 4) / label_width;
            canvas_->Text(cell_box.center(), cell.label, label_style);
            at.x += cell_width;
        }
    }

    [[nodiscard]] bool Solved() const {
        const auto verdict = narration_.judged_answer.verdict;
        return verdict == Narration::Verdict::kRight || verdict == Narration::Verdict::kShown;
    }

    [[nodiscard]] const char* BackLabel() const {
        if (narration_.kind == RunKind::kCounterexample) return view_.Say(_("Close"));
        return view_.Say(_("Back to the question"));
    }

    // Returns the label of the link to the previous page, or "" if there is none.
    [[nodiscard]] const char* StepBackLabel() const {
        if (!narration_.can_go_back || narration_.in_sandbox) return "";
        return view_.Say(_("Back"));
    }

    // Returns the label of the main button, or "" if there is none.
    [[nodiscard]] const char* MainButtonLabel() const {
        switch (narration_.state) {
            case State::kWaiting:
                if (narration_.task_failed) return view_.Say(_("Try again"));
                if (narration_.is_scene && narration_.page == narration_.page_count && !Solved())
                    return BackLabel();
                [[fallthrough]];
            case State::kTaskDone:
                return view_.Say(_("Continue", "to the next text"));
            case State::kQuestion:
                if (std::ranges::any_of(narration_.choices, &Narration::Choice::is_selected))
                    return view_.Say(_("Check answer"));
                if (narration_.allows_multiple_selection && !narration_.selected_targets.empty())
                    return view_.Say(_("Check answer"));
                if (narration_.voting_closed && narration_.answer_chooses_rule)
                    return view_.Say(_("Choose as Raft does"));
                return narration_.voting_closed ? view_.Say(_("Show answer")) : "";
            case State::kEnded:
                if (narration_.is_scene) return BackLabel();
                if (narration_.chosen_bugs) return view_.Say(_("Test your Raft"));
                if (IsToBeHandedIn(view_)) return view_.Say(_("Hand in"));
                if (narration_.next_lesson_id.empty()) return view_.Say(_("Back to the course"));
                if (SkippedLesson(view_) != nullptr) return view_.Say(_("Next core lesson"));
                return view_.Say(IsExercise() ? _("Next exercise") : _("Next lesson"));
            case State::kInactive:
                return view_.Say(ReturnLabel(narration_));
            case State::kAnimating:
            case State::kTask:
                return "";
        }
        return "";
    }

    // If the controls need further rows, it extends `area_` downwards.
    void DrawFooter(const Rect& footer) {
        if (!view_.shows_controls) return;
        const TextStyle link_style{
            theme_.text_muted,
            view_.InLesson() && !IsOnPhone() ? theme_.font_size.large : theme_.font_size.body,
            FontKind::kSemiBold};
        float y = footer.center().y;
        if (StacksFooter() && *MainButtonLabel() != '\0') {
            DrawNext(footer, link_style.size);
            y += footer.height();
        }
        Rect free_area = footer;  // The space between the links at both ends.
        if (*StepBackLabel() != '\0') {
            const std::string back_label = std::string("◀ ") + StepBackLabel();
            if (TextLink(view_, "###tell-back", back_label, {footer.min.x, y}, link_style).clicked)
                view_.PostIntent(NarratorRequest{Navigation::kBack});
            free_area.min.x +=
                canvas_->MeasureText(back_label, link_style).x + theme_.spacing.medium;
        }
        // A phone has no room for this link at the right end.
        if (narration_.in_sandbox && IsNarrow() && !scrolls_) {
            const LinkResult link = TextLink(view_, "###tell-sandbox", view_.Say(_("Sandbox")),
                                             {footer.min.x, y}, link_style);
            if (link.clicked) view_.ui.shows_all_panels = true;
            free_area.min.x += link.width + theme_.spacing.medium;
        }
        const Vec2 end = DrawRightEnd({footer.max.x, y}, free_area.min.x, link_style);
        if (free_area != footer || end.x < footer.max.x)
            area_.max.y = std::max(area_.max.y, end.y + link_style.size / 2);
        if (StacksFooter()) return;
        free_area.max.x = end.x - theme_.spacing.medium;
        if (*MainButtonLabel() != '\0') return DrawNext(free_area, link_style.size);
        if (!view_.AsksForTarget()) return;
        const char* const instruction =
            view_.Say(ShowsKeyHints() ? _("Click your answer in the picture, or use Tab and Enter.")
                                      : _("Select your answer in the picture."));
        const float half_width = canvas_->MeasureText(instruction, link_style).x / 2;
        if (2 * half_width > free_area.width()) return;
        canvas_->Text(
            {Clamp(area_.center().x, free_area.min.x + half_width, free_area.max.x - half_width),
             y},
            instruction, {theme_.text_muted, link_style.size, FontKind::kRegular, Align::kCenter});
    }

    // Draws the main button, as close to the center of the strip as `free_area` allows.
    void DrawNext(const Rect& free_area, float font_size) {
        const char* const label = MainButtonLabel();
        TextStyle style{theme_.text_on_accent, font_size, FontKind::kSemiBold, Align::kCenter};
        const float label_width = canvas_->MeasureText(label, style).x;
        const float preferred_half =
            std::max(label_width / 2 + theme_.spacing.large, 80 * theme_.scale);
        const float half_width =
            std::min(preferred_half, std::max(free_area.width() / 2, 30 * theme_.scale));
        const float x = std::max(std::min(area_.center().x, free_area.max.x - half_width),
                                 free_area.min.x + half_width);
        const Rect button{{x - half_width, free_area.min.y}, {x + half_width, free_area.max.y}};
        style.size *= std::min((button.width() - 2 * theme_.spacing.small) / label_width, 1.0F);
        const bool returns = narration_.in_sandbox;
        if (InvisibleButtonAt(returns ? "###tell-return" : "###tell-on", button))
            returns ? LeaveSideRun(view_) : AdvanceNarration(view_);
        canvas_->FillRect(button, theme_.corner_radius, theme_.accent);
        if (ImGui::IsItemHovered()) {
            canvas_->StrokeRect(button, theme_.corner_radius, {theme_.text, theme_.normal_stroke});
        }
        canvas_->Text(button.center(), label, style);
        if (free_area.max.x - button.max.x < 64 * theme_.scale || !ShowsKeyHints()) return;
        canvas_->Text({button.max.x + theme_.spacing.medium, free_area.center().y},
                      returns ? "Esc" : view_.Say(_("Space")),
                      {theme_.text_muted, theme_.font_size.small});
    }

    // Draws the links at the right end. With large text, a link that would pass `min_x` starts
    // another row. Returns the left end of the last link.
    Vec2 DrawRightEnd(Vec2 end, float min_x, const TextStyle& style) {
        Vec2 left = end;
        for (const PageLink& link : Links(ShowsKeyHints())) {
            const char* const text = view_.Say(link.label);
            const float width = canvas_->MeasureText(text, style).x;
            if (scrolls_ && end.x - width < min_x) {
                end = {area_.max.x, end.y + 1.6F * style.size};
                min_x = area_.min.x;
            }
            left = end - Vec2{width, 0};
            end.x = left.x - (IsNarrow() ? theme_.spacing.large : theme_.spacing.huge);
            if (TextLink(view_, link.id, text, left, style).clicked) Follow(view_, link);
        }
        return left;
    }

    // Returns the links such as hint, retry or all panels, from right to left.
    [[nodiscard]] std::vector<PageLink> Links(bool names_keys) const {
        std::vector<PageLink> links;
        const auto link = [&](const char* id, const MsgId& label, const Intent& intent) {
            links.push_back({id, label, intent});
        };
        const bool narrow = IsNarrow() && !scrolls_;
        const auto clock_link = [&] {
            const bool playing = view_.app_state.playing;
            const MsgId with_key = playing ? _("Pause (Space)") : _("Play (Space)");
            const MsgId plain = playing ? _("Pause") : _("Play");
            link("###tell-clock", names_keys ? with_key : plain,
                 playing ? Intent{Pause{}} : Intent{Play{}});
        };
        if (narration_.in_sandbox) {
            if (!narrow)
                links.push_back({"###tell-sandbox", _("Open in sandbox"), {}, ShowAllPanels});
            clock_link();
        } else if (narration_.offers_answer) {
            if (narration_.state == State::kWaiting || !narration_.voting_closed)
                link("###tell-way", _("Show answer"), NarratorRequest{Navigation::kShowSolution});
        } else if (narration_.state == State::kTask) {
            link("###tell-skip", _("Skip"), NarratorRequest{Navigation::kNext});
            // On a phone, the solution takes the place of the hints when they are used up.
            if (!narrow || !narration_.has_more_hints)
                link("###tell-way", _("Show solution"), NarratorRequest{Navigation::kShowSolution});
            link("###tell-again", _("Reset"), NarratorRequest{Navigation::kRetry});
            if (narration_.has_more_hints)
                link("###tell-hint", _("Hint"), NarratorRequest{Navigation::kHint});
            if (!narrow) links.push_back({"###tell-command", _("Type a command"), {}, OpenPalette});
            clock_link();
        } else if (narration_.state == State::kEnded && narration_.is_scene) {
            link("###tell-again", _("Replay"), NarratorRequest{Navigation::kRetry});
        } else if (narration_.state == State::kEnded && IsExercise()) {
            const std::string& source = view_.app_state.script_path_or_id;
            link("###tell-more", _("More like this"),
                 OpenScenario{source.substr(0, source.find(':', kPracticePrefix.size()))});
        } else if (narration_.state == State::kEnded && !narration_.chosen_bugs &&
                   !IsToBeHandedIn(view_) && !view_.ReportsScore()) {
            AddLinksAtLessonEnd(links, narrow);
        }
        return links;
    }

    void AddLinksAtLessonEnd(std::vector<PageLink>& links, bool narrow) const {
        const bool is_in_course = !narration_.is_homework && view_.app_state.package == nullptr;
        if (const Scenario* const skipped = SkippedLesson(view_)) {
            links.push_back({"###tell-optional", _("Optional lesson"), OpenScenario{skipped->id}});
            if (narrow) return;
        }
        // Most readers of the built-in course have no teacher.
        const MsgId label = is_in_course ? _("In a class? Hand in") : _("Hand in");
        if (!is_in_course || !narrow) links.push_back({"###tell-hand-in", label, {}, OpenHandIn});
    }

    const View& view_;
    const Theme& theme_;
    const Narration& narration_;
    Rect area_;  // Without the padding.
    const bool scrolls_;
    const std::vector<Narration::Choice> choices_;
    const std::vector<Text> texts_;
    std::vector<Text> shown_texts_{};  // Those of `texts_` for which there is room.
    float font_scale_ = 1;             // The main text's font size relative to the title size.
    std::size_t choice_columns_ = 1;   // How many choices share a row.
    float choice_height_ = 0;
    Canvas* canvas_ = nullptr;  // Set only during `Draw`.
};

// ---- The title bar ----

// Draws the progress and the links at the right end of the bar. Returns the x left of them.
float DrawLessonBarControls(const View& view, const Rect& bar) {
    const Theme& theme = view.theme;
    const Narration& narration = view.app_state.narration;
    ImguiCanvas canvas = WindowCanvas(view);
    const TextStyle style{theme.text_muted, theme.font_size.small, FontKind::kSemiBold};
    Vec2 at{bar.max.x - theme.spacing.large, bar.center().y};
    const auto link = [&](const char* id, const char* text) {
        at.x -= canvas.MeasureText(text, style).x;
        const bool clicked = TextLink(view, id, text, at, style).clicked;
        at.x -= theme.spacing.large;
        return clicked;
    };
    const Language next_language = raft::sim::NextLanguage(view.ui.language);
    if (link("###lesson-language", raft::sim::kLanguageName.In(next_language)))
        view.ui.language = next_language;
    if (narration.is_scene) return at.x;
    const bool narrow = IsPhoneWidth(bar.width(), theme.scale);
    for (const PageLink& one : TitleBarLinks(view, narrow)) {
        if (link(one.id, view.Say(one.label))) Follow(view, one);
    }
    if (narrow) {
        const std::string progress =
            std::to_string(narration.page) + "/" + std::to_string(narration.page_count);
        at.x -= canvas.MeasureText(progress, style).x;
        canvas.Text(at, progress, style);
        return at.x - theme.spacing.small;
    }
    const auto pages = static_cast<float>(std::max<std::size_t>(narration.page_count, 1));
    const float pitch = std::min(16 * theme.scale, bar.width() * 0.25F / pages);
    for (std::size_t page = narration.page_count; page > 0; --page, at.x -= pitch) {
        const bool is_reached = page <= narration.page;
        canvas.Disc(at - Vec2{pitch / 2, 0}, pitch * (is_reached ? 0.3F : 0.2F),
                    is_reached ? theme.accent : theme.control_border);
    }
    return at.x - theme.spacing.small;
}

void DrawLessonBar(const View& view, const Rect& bar) {
    const Theme& theme = view.theme;
    BeginPanel("###lesson-bar", bar, theme.panel_fill);
    ImguiCanvas canvas = WindowCanvas(view);
    const float y = bar.center().y;
    const float logo_size = 24 * theme.scale;
    const Vec2 at{bar.min.x + theme.spacing.large, y};
    if (InvisibleButtonAt("###home", {{at.x - 4, bar.min.y}, {at.x + logo_size + 4, bar.max.y}})) {
        view.ui.Open(Page::kStart);
    }
    TooltipForLastItem(view, view.Say(_("Back to the course")));
    DrawIcon(canvas, Icon::kLogo, at + Vec2{logo_size / 2, 0}, logo_size, theme.accent);
    const std::string title = LessonTitle(view);
    const float left = at.x + logo_size + theme.spacing.medium;
    const float right = view.shows_controls ? DrawLessonBarControls(view, bar) : bar.max.x;
    TextStyle style{
        theme.text,
        IsPhoneWidth(bar.width(), theme.scale) ? theme.font_size.body : theme.font_size.large,
        FontKind::kSemiBold};
    if (canvas.MeasureText(title, style).x > right - left) style.size = theme.font_size.small;
    const auto lines = WrapLines(FontOf(view.fonts, style.font), style.size, title, right - left);
    if (lines.size() == 2 && 2.4F * style.size < bar.height()) {
        canvas.Text({left, y - 0.55F * style.size}, lines[0], style);
        canvas.Text({left, y + 0.55F * style.size}, lines[1], style);
    } else {
        DrawEllipsized(canvas, {left, y}, title, style, right - left);
    }
    if (!view.shows_controls) return EndPanel();
    canvas.Line({bar.min.x, bar.max.y - 1}, {bar.max.x, bar.max.y - 1},
                {theme.border, theme.thin_stroke});
    EndPanel();
}

// ---- The illustration ----

// Draws the latest client requests and their results, as many as fit, with the newest on the right.
void DrawRequests(const View& view, const Rect& area) {
    constexpr std::size_t kRequestsMax = 4;
    const Theme& theme = view.theme;
    BeginPanel("###asked", area, theme.stage_fill);
    ImguiCanvas canvas = WindowCanvas(view);
    const auto& requests = view.cluster.requests();
    const std::size_t first = requests.size() - std::min(requests.size(), kRequestsMax);
    TextStyle style{theme.text, theme.font_size.body, FontKind::kSemiBold};
    std::vector<std::pair<std::string, Color>> labels;
    float remaining_width = area.width() - theme.spacing.large;
    for (std::size_t i = requests.size(); i-- > first;) {
        const raft::sim::Request& request = requests[i];
        const bool succeeded = request.status == raft::sim::RequestStatus::kDone;
        const MsgId text = request.waiting()   ? _("{client}: {command} – waiting")
                           : !succeeded        ? _("{client}: {command} – not acknowledged")
                           : request.read_mode ? _("{client}: {command} – {value}")
                                               : _("{client}: {command} – acknowledged");
        const std::string label = view.translator.Say(
            text, {{"client", raft::PrintClient(request.client)},
                   {"command", RequestText(view, request)},
                   {"value", request.result_value.value_or(view.Say(_("none")))}});
        remaining_width -= canvas.MeasureText(label, style).x + 3 * theme.spacing.medium;
        if (remaining_width < 0 && !labels.empty()) break;
        const bool is_wrong = request.is_stale || request.violates_linearizability;
        labels.emplace(labels.begin(), label,
                       is_wrong    ? theme.alarm
                       : succeeded ? theme.success
                                   : theme.text);
    }
    float x = area.min.x + theme.spacing.large;
    for (const auto& [label, color] : labels) {
        style.color = color;
        const float label_width = canvas.MeasureText(label, style).x;
        const Rect pill{
            {x, area.center().y - 16 * theme.scale},
            {x + label_width + 2 * theme.spacing.medium, area.center().y + 16 * theme.scale}};
        FramedRect(canvas, pill, pill.height() / 2, theme.button_fill,
                   {color == theme.text ? theme.border : color, theme.thin_stroke});
        canvas.Text({x + theme.spacing.medium, pill.center().y}, label, style);
        x = pill.max.x + theme.spacing.medium;
    }
    EndPanel();
}

// Draws a card with a title and returns the top left of its content.
Vec2 DrawCard(const View& view, Canvas& canvas, const Rect& card, std::string_view title,
              float line_height) {
    const Theme& theme = view.theme;
    FramedRect(canvas, card, theme.corner_radius_large, theme.panel_fill,
               {theme.border, theme.thin_stroke});
    const Vec2 at = card.min + Vec2{theme.spacing.large, theme.spacing.small};
    const TextStyle style{theme.text, line_height * 0.75F, FontKind::kSemiBold};
    DrawEllipsized(canvas, at + Vec2{0, line_height * 0.6F}, title, style,
                   card.width() - 2 * theme.spacing.large);
    return at + Vec2{0, line_height * 1.2F};
}

// When the student plays a server: draws the incoming message and that server's state.
void DrawPlayedServer(const View& view, const Rect& area) {
    const Theme& theme = view.theme;
    const Narration& narration = view.app_state.narration;
    const raft::sim::Server& server = view.cluster.server(*narration.played_server);
    const raft::Node& node = server.node();
    BeginPanel("###you", area, theme.stage_fill);
    ImguiCanvas canvas = WindowCanvas(view);
    const float gap = theme.spacing.medium;
    const Rect cards_area = area.Inset(gap);
    const Target target{TargetKind::kMessage, narration.message_id, 0};
    const raft::sim::InFlightMessage* const in_flight_message = FlightAt(view.cluster, target);
    std::vector<raft::LocalizedText> lines;
    if (in_flight_message != nullptr) {
        lines = raft::sim::ParaphraseMessage(in_flight_message->message);
        lines.insert(lines.begin(), raft::FormatText(_("term {term}"),
                                                     {{"term", in_flight_message->message.term}}));
    }
    // Two titles, the message's fields, the server's variables, and its log with its indexes.
    const float rows = 2 * 1.2F + static_cast<float>(lines.size()) + 1 + 3.0F;
    const float line_height =
        std::min((cards_area.height() - 3 * gap) / rows, theme.font_size.large * 1.7F);
    const TextStyle text_style{theme.text, line_height * 0.62F};
    const auto write = [&](Vec2& at, const std::string& label) {
        DrawEllipsized(canvas, at + Vec2{0, line_height / 2}, label, text_style,
                       cards_area.max.x - at.x - gap);
        at.y += line_height;
    };
    const float message_height = (1.2F + static_cast<float>(lines.size())) * line_height + gap;
    if (in_flight_message != nullptr) {
        const raft::Message& message = in_flight_message->message;
        Vec2 at = DrawCard(view, canvas,
                           {cards_area.min, {cards_area.max.x, cards_area.min.y + message_height}},
                           view.translator.Say(_("{type} from {server}"),
                                               {{"type", raft::NameOf(raft::TypeOf(message))},
                                                {"server", view.translator.Server(message.from)}}),
                           line_height);
        for (const raft::LocalizedText& field : lines) write(at, view.translator.Say(field));
    }
    const auto vote = node.voted_for();
    const Rect server_card{
        {cards_area.min.x, cards_area.min.y + message_height + gap},
        {cards_area.max.x, cards_area.min.y + message_height + gap + 5.4F * line_height}};
    Vec2 at = DrawCard(view, canvas, server_card,
                       view.translator.Say(_("You are {server}"),
                                           {{"server", view.translator.Server(server.id())}}),
                       line_height);
    write(at, view.translator.Say(
                  _("currentTerm {term}, votedFor {server}, commitIndex {commit}"),
                  {{"term", std::to_string(node.current_term())},
                   {"server", vote ? view.translator.Server(*vote) : view.Say(_("none"))},
                   {"commit", std::to_string(node.commit_index())}}));
    LogRowLayout row{.top_left = at + Vec2{0, line_height * 0.65F},
                     .column_count = std::max<raft::Index>(node.log().last_index(), 3)};
    row.cell_height = line_height * 1.9F;
    row.row_pitch = row.cell_height * 1.2F;
    FitColumns(row, cards_area.max.x - gap - at.x, theme);
    for (raft::Index index = 1; index <= row.column_count; ++index) {
        canvas.Text({ColumnLeftX(row, index) + row.column_pitch / 2, at.y + line_height * 0.3F},
                    std::to_string(index),
                    {theme.text_muted, text_style.size * 0.9F, FontKind::kRegular, Align::kCenter});
    }
    DrawLog(view, canvas, node, row);
    EndPanel();
}

// Draws the way back from the lesson that explains a term, and removes it from `area`.
void DrawDetourBanner(const View& view, Rect& area) {
    const Theme& theme = view.theme;
    const Rect banner{area.min, {area.max.x, area.min.y + 34 * theme.scale}};
    BeginPanel("###detour", banner, theme.accent_soft);
    if (InvisibleButtonAt("###detour-back", banner.Inset(theme.thick_stroke)))
        view.PostIntent(view.ui.lesson_detour->return_request);
    ImguiCanvas canvas = WindowCanvas(view);
    DrawEllipsized(
        canvas, {banner.min.x + theme.spacing.large, banner.center().y},
        "◀ " + view.translator.Say(
                   _("Return to: {title}"),
                   {{"title", view.translator.Say(view.ui.lesson_detour->origin_title)}}),
        {ImGui::IsItemHovered() ? theme.accent : theme.text, theme.font_size.body,
         FontKind::kSemiBold},
        banner.width() - 2 * theme.spacing.large);
    EndPanel();
    area.min.y = banner.max.y;
}

// Draws the example's label and the notes at the top of `area`, and removes that row from `area`.
// The row is there even if it is empty, so that a note never resizes the illustration.
void DrawStatusRow(const View& view, Rect& area) {
    const Theme& theme = view.theme;
    const raft::course::Example& example = view.app_state.narration.example;
    const Rect strip{area.min, {area.max.x, std::round(area.min.y + 26 * theme.scale)}};
    area.min.y = strip.max.y;
    BeginPanel("###example", strip, theme.stage_fill);
    ImguiCanvas canvas = WindowCanvas(view);
    Rect row{strip.min + Vec2{theme.spacing.medium, theme.spacing.tight},
             strip.max - Vec2{theme.spacing.medium, 0}};
    TextStyle style{{}, row.height() * 0.72F, FontKind::kSemiBold};
    const float label_width =
        canvas.MeasureText(example.Label().In(view.ui.language), style).x + 1.7F * row.height();
    const auto width_of = [&](const StatusNote& note) {
        return canvas.MeasureText(note.text, style).x + style.size * (note.icon ? 2.0F : 0.8F);
    };
    const std::vector<StatusNote> notes =
        StatusNotes(view, IsPhoneWidth(strip.width(), theme.scale));
    float notes_width = 1;
    for (const StatusNote& note : notes) notes_width += width_of(note);
    style.size *= Clamp((row.width() - label_width) / notes_width, 0.5F, 1.0F);
    style.align = Align::kRight;
    for (const StatusNote& note : notes) {
        const Vec2 end{row.max.x, row.center().y};
        style.color = note.color;
        canvas.Text(end, note.text, style);
        row.max.x -= width_of(note);
        if (note.icon)
            DrawIcon(canvas, *note.icon, {row.max.x + 1.3F * style.size, end.y}, style.size,
                     note.color);
    }
    DrawExampleLabel(theme, canvas, example, view.ui.language, row);
    EndPanel();
}

bool ExampleShows(const View& view, Part part) {
    return std::ranges::count(view.app_state.narration.example_parts, part) > 0;
}

// Returns the part of `height` that the ring gets above the logs, on a phone or tablet in portrait
// orientation; nullopt if the logs need it all. A text that leaves less than `usual_height` takes
// its room from the logs for as long as all of them fit, so that the servers stay in place.
std::optional<float> StackedRingHeight(const View& view, float height, float usual_height) {
    const Narration& narration = view.app_state.narration;
    const auto rows = static_cast<float>(view.cluster.servers().size());
    const float line_height = view.theme.font_size.small;
    float logs_height = narration.played_server ? height / 2 : (rows * 1.4F + 2.4F) * line_height;
    // The marks for nextIndex and matchIndex need two lines below each log, and the key.
    const float progress_height = (rows * 3.55F + 3.6F) * line_height;
    const bool shows_progress = narration.visible_parts && view.Shows(Part::kProgress);
    // In less room the servers would overlap.
    if (usual_height - progress_height >= 96 * view.theme.scale && !narration.played_server) {
        if (shows_progress || ExampleShows(view, Part::kProgress)) logs_height = progress_height;
    } else if (shows_progress && !narration.played_server) {
        if (!view.StudentHasControl() && !view.AsksForTarget()) return std::nullopt;
        logs_height = progress_height;
    }
    // A few logs keep room for two lines in a cell. More servers need a larger ring.
    const float share = rows <= 3 ? 0.55F : 0.59F;
    return Clamp(height - logs_height, height * 0.3F,
                 std::max(usual_height * share, height * 0.3F));
}

// `usual_bottom` is where `area` ends on most pages.
void DrawPicture(const View& view, Rect area, float usual_bottom) {
    const bool plays_server = view.app_state.narration.played_server.has_value();
    // On a phone, the cards of the played server need the whole picture to be legible.
    const bool shows_ring =
        plays_server ? !IsPhoneWidth(area.width(), view.theme.scale) : view.Shows(Part::kRing);
    const bool shows_slider = view.app_state.narration.visible_parts && view.Shows(Part::kWaiting);
    const bool shows_logs = view.Shows(Part::kLogs) || plays_server || shows_slider;
    BeginPanel("###lesson-stage", area, view.theme.stage_fill);
    EndPanel();
    if (DrawSlideContent(view, area)) return;
    // The ring draws the clients itself.
    if (!shows_ring && !plays_server && view.Shows(Part::kClients) &&
        view.app_state.narration.visible_parts) {
        const float requests_height = 44 * view.theme.scale;
        DrawRequests(view, {{area.min.x, area.max.y - requests_height}, area.max});
        area.max.y -= requests_height;
    }
    if (view.app_state.narration.visible_parts && view.Shows(Part::kBranches))
        return DrawBranchLogs(view, area);
    Rect ring_area = area;
    Rect side_area = area;
    const float usual_height = usual_bottom - area.min.y;
    const bool has_room_for_logs =
        shows_logs || ExampleShows(view, Part::kLogs) || ExampleShows(view, Part::kWaiting);
    if (shows_ring && has_room_for_logs && usual_height > area.width() * 0.7F) {
        const std::optional<float> ring_height =
            StackedRingHeight(view, area.height(), usual_height);
        if (!ring_height) return DrawLogs(view, area);
        // Until the logs appear, the cards of the disks can use their room.
        if (shows_logs || !view.Shows(Part::kDisks))
            ring_area.max.y = side_area.min.y = area.min.y + *ring_height;
    } else if (shows_ring && has_room_for_logs) {
        ring_area.max.x = side_area.min.x =
            area.max.x -
            area.width() * (HasLongLogs(view) && !plays_server ? kLongLogsFraction : 0.48F);
    }
    // Until the logs appear, the cluster has its later size, in the middle.
    if (!shows_logs) {
        const Vec2 shift = area.center() - ring_area.center();
        ring_area = {ring_area.min + shift, ring_area.max + shift};
    }
    if (shows_ring) DrawRing(view, ring_area);
    if (plays_server) {
        DrawPlayedServer(view, side_area);
    } else if (shows_slider) {
        DrawTimeoutTradeoff(view, side_area);
    } else if (shows_logs) {
        DrawLogs(view, side_area);
    }
}

// Draws the picture with the rows above it. `usual_bottom` is where `area` ends on most pages.
void DrawIllustration(const View& view, Rect area, float usual_bottom) {
    if (view.ui.lesson_detour && view.shows_controls) DrawDetourBanner(view, area);
    DrawStatusRow(view, area);
    view.ViewState<LessonLayout>() = {area};
    DrawPicture(view, area, usual_bottom);
}

void DrawLargeTextLesson(const View& view, const LargeTextLayout& layout) {
    DrawIllustration(WithTheme(view, PictureTheme(view)), layout.picture, layout.picture.max.y);
    DrawToast(view, layout.picture, /*at_top=*/true);
    NarrationStrip(view, layout.text, layout.text.height()).Draw();
    DrawScrubber(view, {{layout.picture.min.x, layout.picture.max.y - ScrubberHalfHeight(view)},
                        layout.picture.max});
    DrawLessonBar(view, layout.title_bar);
    if (view.app_state.narration.solution_step) DrawShownStep(view);
}

// Returns 3 for "3" or "S3", and so on up to 9; otherwise `kNoDigit`.
int DigitNamedBy(std::string_view text) {
    if (text.starts_with('S')) text.remove_prefix(1);
    const bool is_digit = text.size() == 1 && text[0] >= '0' && text[0] <= '9';
    return is_digit ? text[0] - '0' : kNoDigit;
}

}  // namespace

void Follow(const View& view, const PageLink& link) {
    link.handler != nullptr ? link.handler(view) : view.PostIntent(link.intent);
}

PageContent PageContentOf(const View& view) {
    return NarrationStrip::ContentOf(view);
}

std::vector<StatusNote> StatusNotes(const View& view, bool narrow) {
    const Theme& theme = view.theme;
    const Narration& narration = view.app_state.narration;
    const raft::sim::ClusterOptions& options = view.cluster.options();
    std::vector<StatusNote> notes;
    if (!options.node.bugs.empty() || narration.departs_from_raft) {
        // A lesson of the course says in its own words which rule is broken.
        const bool is_in_course = narration.kind == RunKind::kCourseLesson;
        const MsgId text = narrow ? _("Not Raft")
                           : is_in_course || options.node.bugs.empty()
                               ? _("This is not correct Raft.")
                               : _("Bug injected: {bugs}. This is not correct Raft.");
        notes.push_back({view.translator.Say(text, {{"bugs", raft::sim::BugNames(options, ", ")}}),
                         theme.bug_banner});
    }
    if (!view.cluster.violations().empty() && view.Shows(Part::kRing) && !view.OnSlide())
        notes.push_back({view.Say(_("safety violation")), theme.alarm, Icon::kWarning});
    if (const raft::LocalizedText result = ResultText(narration.score);
        !result.empty() && !narration.is_scene && view.shows_controls && !narrow &&
        (!UsesLargeText(view) || HtmlLayoutOf(view) == HtmlLayout::kLesson))
        notes.push_back({view.translator.Say(result), theme.accent});
    return notes;
}

std::string LessonTitle(const View& view) {
    const Narration& narration = view.app_state.narration;
    std::string title = view.translator.Say(view.app_state.title);
    if (narration.kind == RunKind::kExercise) title = view.Say(_("Practice")) + (" · " + title);
    title = NumberedTitle(narration.lesson_number, std::move(title));
    if (!narration.slide.title.empty()) title = view.translator.Say(narration.slide.title);
    if (view.ui.slide && !view.ui.slide->title.empty()) title = view.ui.slide->title;
    return title;
}

std::vector<PageLink> TitleBarLinks(const View& view, bool narrow) {
    const Narration& narration = view.app_state.narration;
    std::vector<PageLink> links;
    // A learning platform's frame can be small.
    if (view.ReportsScore() && !narrow && !view.ui.fullscreen) {
        links.push_back(
            {"###lesson-full-screen", _("Full screen"), {}, [](const View& clicked_view) {
                 clicked_view.ui.fullscreen = true;
             }});
    }
    if (narration.is_homework && !narrow)
        links.push_back({"###lesson-hand-in", _("Hand in"), {}, OpenHandIn});
    return links;
}

bool IsLogChoice(std::string_view text) {
    const std::size_t open_bracket = text.find('[');
    return open_bracket != text.npos &&
           (open_bracket == 0 ||
            std::isalpha(static_cast<unsigned char>(text[open_bracket - 1])) == 0);
}

std::vector<int> DigitsFor(const std::vector<Narration::Choice>& choices) {
    constexpr int kLastDigit = 9;
    std::vector<int> digits;
    bool has_other_number = false;  // The key 6 on "10" or "Still S1" would look like a mistake.
    for (const Narration::Choice& choice : choices) {
        const int named = DigitNamedBy(choice.text.english());
        if (named == kNoDigit &&
            choice.text.english().find_first_of("0123456789") != std::string::npos)
            has_other_number = true;
        digits.push_back(named != kNoDigit ? named : digits.empty() ? 1 : digits.back() + 1);
    }
    const bool is_increasing =
        std::ranges::adjacent_find(digits, std::greater_equal()) == digits.end();
    const bool wastes_keys =
        !digits.empty() && digits.back() > kLastDigit && digits.back() > std::ssize(digits);
    if (!is_increasing || wastes_keys || has_other_number)
        std::iota(digits.begin(), digits.end(), 1);
    std::ranges::replace_if(
        digits, [](int digit) { return digit > kLastDigit; }, kNoDigit);
    return digits;
}

std::string ForPointingDevice(const View& view, std::string text) {
    if (!view.ui.is_touch_input) return text;
    for (const auto& [mouse_verb, touch_verb] :
         {std::pair<std::string_view, std::string_view>{"Click ", "Tap "}, {" click ", " tap "}}) {
        for (std::size_t at = text.find(mouse_verb); at != text.npos;
             at = text.find(mouse_verb, at))
            text.replace(at, mouse_verb.size(), touch_verb);
    }
    return text;
}

void Choose(const View& view, std::size_t choice_index) {
    const Narration::Choice& choice = view.app_state.narration.choices[choice_index];
    if (!choice.option_command) return view.PostIntent(GiveAnswer{choice_index});
    // Restart the task, so that each setting is tried from the same state.
    view.PostIntent(NarratorRequest{Navigation::kRetry});
    view.Do(*choice.option_command);
}

void AdvanceNarration(const View& view) {
    view.ui.toast_text.clear();
    if (view.InLesson()) view.ui.selected_target = {};  // The selection belonged to the task.
    const Narration& narration = view.app_state.narration;
    if (view.OnSlide() && !view.ui.shows_title_slide && narration.page == narration.page_count &&
        (narration.state == State::kWaiting ||
         std::ranges::any_of(narration.choices, &Narration::Choice::is_correct))) {
        // One press too many must not end the presentation.
        view.ui.toast_text = view.Say(_("This is the last slide."));
    } else if (narration.state != State::kEnded || narration.is_scene) {
        view.PostIntent(NarratorRequest{Navigation::kNext});
    } else if (IsInteractiveSlide(view.ui)) {
        // A bare view shows one lesson only.
    } else if (narration.chosen_bugs) {
        view.PostIntent(StartFuzzing{.student_bugs = *narration.chosen_bugs});
    } else if (IsToBeHandedIn(view)) {
        view.ui.Open(Dialog::kHandIn);
    } else if (narration.next_lesson_id.empty()) {
        view.ui.Open(Page::kStart);
    } else {
        view.PostIntent(OpenScenario{narration.next_lesson_id});
    }
}

float NarrationHeight(const View& view) {
    const Narration& narration = view.app_state.narration;
    if (narration.state == State::kInactive && !narration.in_sandbox) return 0;
    // Enough for two lines in a lesson's font size.
    const float text_height =
        (narration.state == State::kInactive ? 128.0F : 150.0F) * view.theme.scale;
    const float window_height = ImGui::GetIO().DisplaySize.y;
    const bool has_choices = !narration.in_sandbox && !ChoicesOf(narration, false).empty();
    // A row of choices needs room of its own, or the font would shrink to make it fit.
    const float height =
        has_choices ? std::max(text_height, std::min(208 * view.theme.scale, window_height / 3))
                    : text_height;
    // Large text scrolls, so it can leave room for the cluster.
    return UsesLargeText(view) ? std::min(height, 0.3F * window_height) : height;
}

void DrawNarration(const View& view, const Rect& area) {
    if (!view.app_state.narration.in_sandbox || view.InLesson())
        return NarrationStrip(view, area, area.height()).Draw();
    const Theme& theme = view.theme;
    BeginPanel("###telling", area, theme.panel_fill);
    ImguiCanvas canvas = WindowCanvas(view);
    canvas.Line(area.min, {area.max.x, area.min.y}, {theme.border, theme.thin_stroke});
    const char* const text = view.Say(ReturnLabel(view.app_state.narration));
    const Vec2 half{canvas.MeasureText(text, {theme.text, theme.font_size.body}).x / 2 +
                        2 * theme.spacing.large,
                    20 * theme.scale};
    if (TextButton(view, "###tell-return", text, {area.center() - half, area.center() + half},
                   {.primary = true}))
        LeaveSideRun(view);
    EndPanel();
}

void DrawLesson(const View& view, Vec2 screen) {
    if (HtmlLayoutOf(view) == HtmlLayout::kLesson) {
        view.ViewState<LessonLayout>() = {{{}, screen}};
        DrawPicture(WithTheme(view, PictureTheme(view)), {{}, screen}, screen.y);
        // The buttons of a task's settings are not on the canvas.
        if (view.app_state.narration.solution_step && view.app_state.narration.choices.empty())
            DrawShownStep(view);
        return;
    }
    if (const auto layout = LayOutLargeText(view)) return DrawLargeTextLesson(view, *layout);
    // The page around a bare view has its own title.
    const float bar_height = IsInteractiveSlide(view.ui) ? 0 : 48 * view.theme.scale;
    const bool narrow = IsPhoneWidth(screen.x, view.theme.scale);
    // Most pages fit this height, so the illustration rarely moves. A video has no row of buttons.
    const float preferred_height = (!view.shows_controls ? 164.0F
                                    : narrow             ? 284.0F
                                                         : 232.0F * LessonMagnification(view)) *
                                   view.theme.scale;
    const float usual_height = Clamp(preferred_height, screen.y * (narrow ? 0.32F : 0.28F),
                                     screen.y * (narrow ? 0.46F : 0.38F));
    const float max_height = screen.y * (narrow ? 0.58F : view.shows_controls ? 0.54F : 0.5F);
    // The illustration also stays in place while it plays, and when a task has been completed.
    const State state = view.app_state.narration.state;
    const float previous_picture_bottom = view.ViewState<LessonLayout>().illustration_area.max.y;
    const bool keeps_height = (state == State::kAnimating || state == State::kTaskDone ||
                               view.app_state.scrubber.is_rewound) &&
                              view.shows_controls && previous_picture_bottom > 0;
    // Keeps the picture clear of the scrubber.
    const float gap = std::round(ScrubberHalfHeight(view) / 2);
    const float height =
        keeps_height ? Clamp(screen.y - previous_picture_bottom - gap, usual_height, max_height)
                     : usual_height;
    NarrationStrip strip(view, {{0, screen.y - height}, screen}, max_height);
    Rect illustration_area{{0, bar_height}, {screen.x, strip.bounds().min.y - gap}};
    if (view.ui.slide) {
        // A video player's controls would cover text at the bottom.
        strip.MoveTo(bar_height);
        illustration_area = {{0, strip.bounds().max.y}, screen};
    }
    ImguiCanvas canvas = WindowCanvas(view);
    if (gap > 0)
        canvas.FillRect({{0, illustration_area.max.y}, strip.bounds().max}, 0,
                        view.theme.stage_fill);
    DrawIllustration(view, illustration_area,
                     view.ui.slide ? screen.y : screen.y - usual_height - gap);
    DrawToast(view, view.ViewState<LessonLayout>().illustration_area, /*at_top=*/true);
    strip.Draw();
    DrawScrubber(view, strip.bounds());
    // Last, so that Tab reaches the page before the title bar.
    if (bar_height > 0) DrawLessonBar(view, {{0, 0}, {screen.x, bar_height}});
    if (view.app_state.narration.solution_step) DrawShownStep(view);
}

std::string NumberedTitle(std::string_view lesson_id, std::string title) {
    const bool numbered =
        !lesson_id.empty() && lesson_id.front() >= '1' && lesson_id.front() <= '9';
    return numbered ? std::string(lesson_id) + ". " + title : std::move(title);
}

std::string CitationText(std::string_view section, Language language) {
    constexpr std::string_view kDissertation = "dissertation ";
    std::string citations;
    for (std::string_view part : raft::SplitAt(section, ';')) {
        part = raft::Trim(part);
        const bool is_dissertation = part.starts_with(kDissertation);
        if (is_dissertation) part.remove_prefix(kDissertation.size());
        const MsgId source =
            is_dissertation ? _("Ongaro's dissertation, {section}") : _("Raft paper, {section}");
        citations += (citations.empty() ? "" : "; ") +
                     raft::FormatText(source, {{"section", part}}).In(language);
    }
    return citations;
}

raft::LocalizedText ResultText(const Narration::Result& result) {
    if (result.question_count + result.task_count == 0) return {};
    const MsgId text = result.task_count == 0
                           ? _("Right at the first attempt: {right} of {questions}")
                       : result.question_count == 0
                           ? _("Tasks solved on your own: {solved} of {tasks}")
                           : _("Right at the first attempt: {right} of {questions}. Tasks solved "
                               "on your own: {solved} of {tasks}.");
    return raft::FormatText(text, {{"right", result.correct_count},
                                   {"questions", result.question_count},
                                   {"solved", result.solved_count},
                                   {"tasks", result.task_count}});
}

raft::LocalizedText VerdictText(const Narration::JudgedAnswer& judged_answer) {
    const auto with_answer = [&](const MsgId& text) {
        return raft::FormatText(text, {{"answer", judged_answer.correct_answer}});
    };
    // The choices, where they are displayed, mark the answer themselves.
    const bool names_answer =
        !judged_answer.correct_answer.empty() && judged_answer.choices.empty();
    switch (judged_answer.verdict) {
        case Narration::Verdict::kNone:
            return {};
        case Narration::Verdict::kRight:
            return _("Correct.");
        case Narration::Verdict::kPartlyRight:
            if (!judged_answer.is_multi_select) return _("Partly correct.");
            return names_answer ? with_answer(_("Partly correct. Answer: {answer}"))
                                : _("Partly correct: your selection is incomplete.");
        case Narration::Verdict::kWrong:
            return names_answer ? with_answer(_("Incorrect. Answer: {answer}")) : _("Incorrect.");
        case Narration::Verdict::kShown:
            return names_answer ? with_answer(_("Answer: {answer}")) : raft::LocalizedText();
    }
    return {};
}

}  // namespace render::views
