// Words the page of a lesson or a scenario, its title and its notes, and chooses its buttons.
#include "render/course/page_content.h"

#include <algorithm>
#include <cctype>
#include <utility>

#include "raft/explain/events/describe.h"
#include "raft/sim/commands/history_commands.h"
#include "raft/sim/commands/lesson_commands.h"
#include "raft/sim/commands/setup_commands.h"
#include "raft/sim/script/bug_table.h"
#include "render/actions/actions.h"
#include "render/actions/narration_actions.h"
#include "render/course/scrubber.h"
#include "render/panels/definitions.h"
#include "render/panels/panels.h"

namespace render::views {

namespace {

using State = Narration::State;
using Navigation = PageRequest::Kind;

// Returns whether the scrubber's milestones replace the page's text, which describes a later state.
bool IsReplaying(const View& view) {
    return view.app_state.scrubber.is_rewound && !view.app_state.scrubber.hides_milestones;
}

// Returns whether the core path skips the lesson right after the open one.
bool SkipsNextLesson(const View& view) {
    const auto& scenarios = view.app_state.scenarios;
    const auto open_lesson =
        std::ranges::find(scenarios, view.app_state.script_path_or_id, &Scenario::id);
    if (open_lesson == scenarios.end()) return false;
    const auto next = std::ranges::find_if(open_lesson + 1, scenarios.end(), &Scenario::InCourse);
    return next != scenarios.end() && next->id != view.app_state.narration.next_lesson_id;
}

void AskForAllPanels(const View& view) {
    view.PostIntent(ShowAllPanels{});
}

void FollowCommandLink(const View& view, const std::string& command) {
    const auto& scenarios = view.app_state.scenarios;
    if (command.starts_with('#') &&
        std::ranges::count(scenarios, command.substr(1), &Scenario::id) > 0)
        return view.PostIntent(OpenScenario{.path = command.substr(1), .is_on_top = true});
    RunTypedLine(view, command);
}

bool IsLastCoreLesson(const View& view) {
    const auto& scenarios = view.app_state.scenarios;
    const auto last =
        std::find_if(scenarios.rbegin(), scenarios.rend(), std::mem_fn(&Scenario::is_core));
    return last != scenarios.rend() && last->id == view.app_state.script_path_or_id;
}

// Says which timers the script holds. The student would otherwise wait for them in vain.
raft::LocalizedText HeldTimersText(const View& view) {
    const auto& servers = view.cluster.servers();
    const auto is_any_held = [&](bool raft::sim::HeldTimers::*timer) {
        return std::ranges::any_of(servers, timer, &raft::sim::Server::held_timers);
    };
    const bool holds_heartbeats = is_any_held(&raft::sim::HeldTimers::leader);
    if (!is_any_held(&raft::sim::HeldTimers::election))
        return holds_heartbeats ? _("Heartbeats are paused here.") : MsgId();
    const MsgId held = holds_heartbeats ? _("Heartbeats and election timers are paused here.")
                                        : _("Election timers are paused here.");
    if (!view.app_state.narration.TaskAllows("timeout")) return held;
    return raft::sim::JoinSentences(held, _("Click a server to force its timeout."));
}

// Words a page, and chooses its buttons.
class PageWriter {
  public:
    PageWriter(const View& view, const PageRoom& room)
        : view_(view), theme_(view.theme), narration_(view.app_state.narration), room_(room) {}

    [[nodiscard]] PageContent Content() const {
        return {.texts = Texts(),
                .choices = ChoicesOf(narration_, room_.is_narrow),
                .offers_choices = OffersChoices(narration_),
                .back_label = StepBackLabel(),
                .main_label = MainButtonLabel(),
                .links = Links()};
    }

  private:
    void Add(std::vector<PageText>& texts, const raft::LocalizedText& phrase, Color color,
             float size_factor = 1, FontKind font = FontKind::kSemiBold) const {
        std::string content = ForPointingDevice(view_, view_.translator.Say(phrase));
        if (!content.empty()) texts.push_back({std::move(content), color, size_factor, font});
    }

    void AddLink(std::vector<PageText>& texts, const raft::LocalizedText& label,
                 std::function<void(const View&)> on_click, bool continues_line) const {
        if (!view_.shows_controls) return;
        texts.push_back({.content = view_.translator.Say(label) + " →",
                         .color = theme_.accent,
                         .size_factor = kMinorFontScale,
                         .on_click = std::move(on_click),
                         .continues_line = continues_line});
    }

    static std::function<void(const View&)> Posting(Intent intent) {
        return [intent = std::move(intent)](const View& view) { view.PostIntent(intent); };
    }

    // Adds a line about the progress of a task.
    void AddTaskNote(std::vector<PageText>& texts, const raft::LocalizedText& note, Color color,
                     int eviction_priority = 0) const {
        if (note.empty()) return;
        Add(texts, note, color, kMinorFontScale, FontKind::kRegular);
        texts.back().is_transient = true;
        texts.back().eviction_priority = eviction_priority;
    }

    // Adds the verdict on the last answer, after its question unless the page shows that anyway.
    void AddVerdict(std::vector<PageText>& texts) const {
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
        if (!narration_.offered_wrong_answer.empty() && view_.InLessonOrSlide())
            AddLink(texts,
                    raft::FormatText(_("Why not “{answer}”?"),
                                     {{"answer", narration_.offered_wrong_answer}}),
                    Posting(PageRequest{Navigation::kShowWrongAnswer}), true);
    }

    void AddMilestones(std::vector<PageText>& texts) const {
        const std::vector<std::string> sentences = LatestMilestones(view_);
        for (const std::string& sentence : sentences) {
            const bool is_latest = &sentence == &sentences.back();
            texts.push_back(
                {sentence, is_latest ? theme_.text : theme_.text_muted, 1, FontKind::kRegular});
        }
    }

    [[nodiscard]] std::vector<PageText> Texts() const {
        std::vector<PageText> texts;
        if (narration_.in_side_run) {
            Add(texts, _("This is your own run."), theme_.accent);
            // The caption uses terms that the course may not have introduced.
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
            Add(texts, narration_.prompt, theme_.text_muted, kMinorFontScale);
            Add(texts,
                KindOf(*narration_.solution_step) == raft::sim::CommandKind::kAction
                    ? raft::FormatText(
                          _("Solution: {action}"),
                          {{"action", raft::explain::SentenceOf(*narration_.solution_step)}})
                    : _("The simulation is running."),
                theme_.accent);
        } else if (narration_.task_failed) {
            Add(texts, narration_.prompt, theme_.text_muted, kMinorFontScale);
            Add(texts, _("This attempt has failed."), theme_.alarm);
            Add(texts, narration_.feedback, theme_.text, 1, FontKind::kRegular);
        } else if (!narration_.feedback.empty()) {
            const bool repeats_question = narration_.feedback == narration_.prompt;
            if (!repeats_question) AddVerdict(texts);
            Add(texts, narration_.feedback, theme_.text, 1, FontKind::kRegular);
            if (repeats_question) AddVerdict(texts);
        } else if (narration_.state == State::kEnded && !narration_.is_scene) {
            AddVerdict(texts);
            AddClosingTexts(texts);
        } else if (narration_.state == State::kTaskDone) {
            AddSolvedTaskTexts(texts);
        } else {
            AddVerdict(texts);
            AddPageTexts(texts);
        }
        return texts;
    }

    // After a missed exercise, adds a link to the page that teaches its rule.
    void AddLinkToLesson(std::vector<PageText>& texts) const {
        const auto& scenarios = view_.app_state.scenarios;
        const auto lesson =
            std::ranges::find(scenarios, narration_.taught_in_lesson, &Scenario::lesson_number);
        const std::string& id = view_.app_state.script_path_or_id;
        const auto* const result = view_.ui.progress.ResultOf(id);
        if (!IsExercise() || lesson == scenarios.end() || result == nullptr || result->is_correct)
            return;
        AddLink(texts,
                raft::FormatText(_("Lesson {n}: {title}"),
                                 {{"n", lesson->lesson_number}, {"title", lesson->title}}),
                Posting(LessonOfExercise(view_, id, lesson->lesson_number)), false);
    }

    void AddClosingTexts(std::vector<PageText>& texts) const {
        if (!narration_.takeaway.empty()) {
            Add(texts,
                raft::FormatText(
                    IsExercise()                       ? _("To remember")
                    : narration_.paper_section.empty() ? _("What you have learned")
                                                       : _("What you have learned ({source})"),
                    {{"source",
                      CitationText(narration_.paper_section, view_.ui.settings.language)}}),
                theme_.text_muted, kMinorFontScale);
        }
        Add(texts,
            narration_.takeaway.empty() ? _("You have reached the end.") : narration_.takeaway,
            theme_.text);
        if (!narration_.coding_advice.empty())
            Add(texts,
                raft::FormatText(_("In code: {advice}"), {{"advice", narration_.coding_advice}}),
                theme_.text, kMinorFontScale, FontKind::kRegular);
        if (IsLastCoreLesson(view_)) {
            Add(texts,
                _("Now write your own Raft. On the desktop, “raftarium test” tests a solution of "
                  "the MIT 6.5840 lab, and Raftarium checks a JSON trace from any language."),
                theme_.text, kMinorFontScale, FontKind::kRegular);
        }
        AddLinkToLesson(texts);
        if (PositionInReview(view_).comes_again)
            Add(texts, _("You will be asked about this again before the review ends."),
                theme_.text_muted, kMinorFontScale, FontKind::kRegular);
        // The question leads to the lesson right after this one.
        if (!narration_.next_lesson_teaser.empty() && !SkipsNextLesson(view_))
            Add(texts,
                raft::FormatText(_("Next: {question}"),
                                 {{"question", narration_.next_lesson_teaser}}),
                theme_.text_muted, kMinorFontScale, FontKind::kRegular);
    }

    void AddSolvedTaskTexts(std::vector<PageText>& texts) const {
        Add(texts, narration_.prompt, theme_.text_muted, kMinorFontScale);
        if (narration_.solution_was_shown) {
            Add(texts, _("That was one solution."), theme_.text);
        } else {
            Add(texts, _("Task complete."), theme_.success);
        }
        Add(texts, narration_.text, theme_.text, 1, FontKind::kRegular);
    }

    void AddPageTexts(std::vector<PageText>& texts) const {
        const bool is_advancing = narration_.state == State::kAnimating;
        if (IsChangedScenario())
            Add(texts, _("You have changed this run, so this text may no longer be true."),
                theme_.alarm, kMinorFontScale);
        // A video plays the way to the next page slowly, with a caption of its own.
        Add(texts,
            is_advancing && view_.ui.bare_layout ? raft::LocalizedText(VideoCaptionText(view_))
                                                 : narration_.text,
            is_advancing ? theme_.text_muted : theme_.text, 1, FontKind::kRegular);
        if (!narration_.text.empty() && !is_advancing) texts.back().eviction_priority = 1;
        if (!is_advancing) Add(texts, narration_.prompt, theme_.accent);
        if (const auto* const action = view_.subject.requested_action) {
            Add(texts, action->prompt, theme_.accent);
            texts.back().is_action = true;
        }
        if (!is_advancing && narration_.is_multi_select)
            Add(texts, _("Select all that apply."), theme_.text_muted, kMinorFontScale,
                FontKind::kRegular);
        if (room_.stacks_buttons && view_.subject.asks_for_target)
            Add(texts, _("Select your answer in the picture."), theme_.text_muted, kMinorFontScale,
                FontKind::kRegular);
        if (narration_.state == State::kTask) {
            if (view_.shows_controls)
                Add(texts, HeldTimersText(view_), theme_.text_muted, kMinorFontScale,
                    FontKind::kRegular);
            for (const raft::LocalizedText& hint : narration_.hints) {
                AddTaskNote(texts, raft::FormatText(_("Hint: {hint}"), {{"hint", hint}}),
                            theme_.text, &hint == &narration_.hints.back() ? 0 : 3);
            }
            AddTaskNote(texts, narration_.setting_feedback, theme_.text);
        }
        if (narration_.lesson_link) {
            const auto& link = *narration_.lesson_link->As<raft::sim::LessonLink>();
            AddLink(
                texts, link.text,
                [line = link.command_line](const View& view) { FollowCommandLink(view, line); },
                false);
        }
    }

    // A scenario goes on with its texts after an action that has begun no side run.
    [[nodiscard]] bool IsChangedScenario() const {
        const AppState& state = view_.app_state;
        return view_.shows_controls && !HasLessonLayout(narration_.kind) &&
               narration_.slide.title.empty() && narration_.state != State::kTask &&
               !narration_.is_invitation && state.is_modified && !state.undo_text.empty();
    }

    [[nodiscard]] bool IsExercise() const { return narration_.kind == RunKind::kExercise; }

    [[nodiscard]] bool Solved() const {
        const auto verdict = narration_.judged_answer.verdict;
        return (verdict == Narration::Verdict::kRight || verdict == Narration::Verdict::kShown) &&
               !narration_.judged_answer.allows_retry;
    }

    [[nodiscard]] const char* BackLabel() const {
        if (narration_.kind == RunKind::kCounterexample) return view_.Say(ReturnLabel(view_));
        if (narration_.judged_answer.allows_retry) return view_.Say(_("Try again"));
        return view_.Say(_("See the right answer"));
    }

    // Returns the label of the link to the previous page, or "" if there is none.
    [[nodiscard]] const char* StepBackLabel() const {
        if (!narration_.can_go_back || narration_.in_side_run) return "";
        return view_.Say(_("Back"));
    }

    // Returns the label of the main button, or "" if there is none.
    [[nodiscard]] const char* MainButtonLabel() const {
        switch (narration_.state) {
            case State::kWaiting:
                if (narration_.task_failed || narration_.offers_answer)
                    return view_.Say(_("Try again"));
                if (narration_.is_scene && narration_.page == narration_.page_count && !Solved())
                    return BackLabel();
                [[fallthrough]];
            case State::kTaskDone:
                return view_.Say(_("Continue", "to the next text"));
            case State::kQuestion:
                if (narration_.is_multi_select &&
                    std::ranges::any_of(narration_.choices, &Narration::Choice::is_selected))
                    return view_.Say(_("Check answer"));
                if (narration_.allows_multiple_selection && !narration_.selected_targets.empty())
                    return view_.Say(_("Check answer"));
                if (narration_.voting_closed && narration_.answer_chooses_rule)
                    return view_.Say(_("Choose as Raft does"));
                return narration_.voting_closed ? view_.Say(_("Show answer")) : "";
            case State::kEnded:
                if (narration_.is_scene) return BackLabel();
                if (narration_.chosen_bugs) return view_.Say(_("Test your Raft"));
                if (const auto review = PositionInReview(view_); review.number > 0)
                    return view_.Say(review.next_id.empty() ? _("Finish the review")
                                                            : _("Next question"));
                if (narration_.next_lesson_id.empty()) return view_.Say(_("Back to the course"));
                if (SkipsNextLesson(view_)) return view_.Say(_("Next core lesson"));
                return view_.Say(IsExercise() ? _("Next exercise") : _("Next lesson"));
            case State::kInactive:
                return view_.Say(ReturnLabel(view_));
            case State::kAnimating:
            case State::kTask:
                return "";
        }
        return "";
    }

    // Returns the links such as hint, retry or all panels, from right to left.
    [[nodiscard]] std::vector<PageLink> Links() const {
        std::vector<PageLink> links;
        const auto link = [&](const char* id, const MsgId& label, const Intent& intent) {
            links.push_back({id, label, intent});
        };
        const bool narrow = room_.is_narrow && !room_.scrolls;
        if (narration_.in_side_run) {
            if (!narrow)
                links.push_back({"###tell-sandbox", _("Show all panels"), {}, AskForAllPanels});
            AddPlaybackLinks(links);
        } else if (narration_.asks_for_step) {
            if (narration_.state == State::kQuestion && narration_.selected_targets.empty())
                link("###tell-skip", _("Skip"), PageRequest{Navigation::kNext});
        } else if (narration_.offers_answer ||
                   (IsExercise() && narration_.state == State::kQuestion)) {
            if (narration_.state == State::kWaiting || !narration_.voting_closed)
                link("###tell-way", _("Show answer"), PageRequest{Navigation::kShowAnswer});
        } else if (narration_.state == State::kTask) {
            link("###tell-skip", _("Show solution"), PageRequest{Navigation::kNext});
            if (narration_.has_more_hints)
                link("###tell-hint", _("Hint"), PageRequest{Navigation::kHint});
            // Before the links that an action adds, so that Reset never takes the place of Pause.
            AddPlaybackLinks(links);
            if (!narration_.task_is_untouched && !(narrow && narration_.task_has_actions))
                link("###tell-again", _("Reset"), PageRequest{Navigation::kRetry});
            if (narration_.task_has_actions)
                link("###tell-undo", _("Undo"), raft::sim::Command(raft::sim::Undo{}));
            if (narration_.task_is_rewound)
                link("###tell-redo", _("Restore my attempt"),
                     raft::sim::Command(raft::sim::Redo{}));
        } else if (narration_.state == State::kTaskDone) {
            link("###tell-again",
                 narration_.solution_was_shown ? _("Try it yourself") : _("Try another way"),
                 PageRequest{Navigation::kRetry});
        } else if (narration_.state == State::kEnded && narration_.is_scene) {
            link("###tell-again", _("Replay"), PageRequest{Navigation::kRetry});
        } else if (narration_.kind == RunKind::kCounterexample) {
            if (narration_.page < narration_.page_count) {
                link("###tell-leave", ReturnLabel(view_), Return{});
            } else {
                link("###tell-again", _("Replay"), PageRequest{Navigation::kRetry});
            }
        }
        return links;
    }

    void AddPlaybackLinks(std::vector<PageLink>& links) const {
        const auto link = [&](const char* id, const MsgId& label, const Intent& intent) {
            links.push_back({.id = id, .label = label, .intent = intent, .is_playback = true});
        };
        if (narration_.in_side_run) {
            link("###tell-small-step", _("Small step"), StepForward{raft::sim::StepSize::kInput});
            link("###tell-step", _("Step"), StepForward{});
        }
        if (view_.app_state.playing) {
            link("###tell-clock", room_.names_keys ? _("Pause (Space)") : _("Pause"), Pause{});
        } else {
            link("###tell-clock", room_.names_keys ? _("Play (Space)") : _("Play"), Play{});
        }
    }

    const View& view_;
    const Theme& theme_;
    const Narration& narration_;
    const PageRoom room_;
};

}  // namespace

bool OffersChoices(const Narration& narration) {
    const bool awaits_answer = narration.state == State::kQuestion ||
                               narration.state == State::kTask || narration.solution_step;
    return awaits_answer && !narration.choices.empty();
}

std::vector<Narration::Choice> ChoicesOf(const Narration& narration, bool narrow) {
    if (narration.in_side_run) return {};
    if (OffersChoices(narration)) return narration.choices;
    std::vector<Narration::Choice> choices = narration.judged_answer.choices;
    std::erase_if(choices, [&](const auto& option) {
        return narrow && !option.is_correct && !option.was_chosen;
    });
    return choices;
}

PageContent PageContentOf(const View& view, const PageRoom& room) {
    return PageWriter(view, room).Content();
}

void Follow(const View& view, const PageLink& link) {
    if (link.handler != nullptr) {
        link.handler(view);
    } else {
        view.PostIntent(link.intent);
    }
}

std::vector<StatusNote> StatusNotes(const View& view, bool narrow) {
    const Theme& theme = view.theme;
    const Narration& narration = view.app_state.narration;
    const raft::sim::ClusterOptions& options = view.cluster.options();
    std::vector<StatusNote> notes;
    if (!options.node.bugs.empty() || narration.departs_from_raft) {
        // The course and a counterexample say in words which rule is broken.
        const bool is_told = narration.kind == RunKind::kCourseLesson ||
                             narration.kind == RunKind::kExercise ||
                             narration.kind == RunKind::kCounterexample;
        const MsgId text = narrow ? _("Not Raft")
                           : is_told || options.node.bugs.empty()
                               ? _("This is not correct Raft.")
                               : _("Bug injected: {bugs}. This is not correct Raft.");
        notes.push_back({view.translator.Say(text, {{"bugs", raft::sim::BugNames(options, ", ")}}),
                         theme.bug_banner});
    }
    if (!view.cluster.violations().empty() && view.Shows(raft::sim::ScreenPart::kRing) &&
        !view.OnSlide())
        notes.push_back({view.Say(_("safety violation")), theme.alarm, Icon::kWarning});
    return notes;
}

bool IsCurrentSetting(const View& view, const Narration::Choice& choice) {
    if (!choice.option_command) return false;
    const auto& option = *choice.option_command->As<raft::sim::SetOption>();
    return *choice.option_command == raft::sim::ValueOf(view.cluster.options(), option.name);
}

bool IsLogChoice(std::string_view text) {
    const std::size_t open_bracket = text.find('[');
    return open_bracket != text.npos &&
           (open_bracket == 0 ||
            std::isalpha(static_cast<unsigned char>(text[open_bracket - 1])) == 0);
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

raft::LocalizedText VerdictText(const Narration::JudgedAnswer& judged_answer) {
    using enum Narration::Verdict;
    if (judged_answer.verdict == kNone) return {};
    if (judged_answer.verdict == kRight) return _("Correct.");
    raft::LocalizedText text;
    const auto add = [&](const MsgId& sentence) {
        const auto more = raft::FormatText(sentence, {{"part", judged_answer.missed_part},
                                                      {"own", judged_answer.clicked_answer},
                                                      {"answer", judged_answer.correct_answer}});
        text = text.empty() ? more : raft::sim::JoinSentences(text, more);
    };
    if (judged_answer.verdict != kShown)
        add(judged_answer.verdict == kWrong ? _("Incorrect.") : _("Partly correct."));
    if (!judged_answer.clicked_answer.empty()) add(_("You chose {own}."));
    if (!judged_answer.missed_part.empty()) add(_("You missed: {part}."));
    // The choices, where they are displayed, mark the answer themselves.
    if (!judged_answer.correct_answer.empty() && judged_answer.choices.empty())
        add(_("Answer: {answer}"));
    return text;
}

}  // namespace render::views
