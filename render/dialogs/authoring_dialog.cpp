// The dialog that adds a caption, a note or a question at the current position, and saves or shares
// the result.
#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "raft/base/text.h"
#include "raft/sim/script/figure_commands.h"
#include "raft/sim/script/lesson_commands.h"
#include "render/actions/cluster_actions.h"
#include "render/dialogs/dialogs.h"
#include "render/state/form.h"
#include "render/state/html_state.h"
#include "render/state/step_drafts.h"
#include "render/state/view_kinds.h"

namespace render::views {

namespace {

struct AuthoringState {
    enum class Tab : std::uint8_t { kCaption, kNote, kQuestion, kSave };

    Tab tab = Tab::kCaption;
    Tab step_tab = Tab::kCaption;   // The last that was open, other than kSave.
    bool is_focus_pending = false;  // The tab's first field is yet to be focused.
    bool has_new_choice = false;    // The last choice is yet to be focused.
    bool has_shown_draft = false;   // Since the dialog opened. An abandoned draft is not saved.
    // `AppState::step_commands` when the dialog opened.
    std::vector<raft::sim::Command> step_commands{};
    std::size_t annotation_index = 0;  // Which of their annotations the Note tab edits.
    bool can_add_step = true;
    AuthoredText title{};
    std::string path{};
    bool as_lesson = false;
    bool in_one_language = false;
    // The tab that shows the last of `StepDrafts::rewordings`. The others show the new step.
    std::optional<Tab> rewording_tab{};
    std::optional<Tab> discarding_tab{};  // The tab that asks whether to discard typed text.
};

StepDrafts& DraftsOf(const View& view) {
    StepDrafts* const drafts = view.app_state.drafts;
    return drafts != nullptr ? *drafts : view.SessionViewState<StepDrafts>();
}

// Gives `draft` the texts that its `step` has gained since the rewording began. For example, a step
// gets the title and the points of a deleted one whose slide it shared.
void AddGainedTexts(const StepDraft& step, StepDraft& draft) {
    if (draft.slide_title.original.empty() && draft.slide_title.trimmed().empty())
        draft.slide_title = step.slide_title;
    const auto add_missing = []<class Item>(const std::vector<Item>& from, std::vector<Item>& to) {
        for (auto item = from.begin(); item != from.end(); ++item) {
            if (std::ranges::count(to, item->original, &Item::original) == 0)
                to.insert(to.begin() + std::min(item - from.begin(), std::ssize(to)), *item);
        }
    };
    add_missing(step.points, draft.points);
    add_missing(step.speaker_notes, draft.speaker_notes);
    add_missing(step.choices, draft.choices);
}

// Gives the draft of a `step` what was typed in `language` into the slide's fields of `orphan`. A
// changed line replaces the one from which it began, or else is added.
void TakeTypedSlideTexts(const StepDraft& orphan, raft::Language language, StepDraft& step) {
    const auto is_typed = [&](const AuthoredText& text) {
        return !text.trimmed().empty() && text.Result(language) != text.original;
    };
    if (is_typed(orphan.slide_title)) step.slide_title.typed = orphan.slide_title.typed;
    for (const auto list : {&StepDraft::points, &StepDraft::speaker_notes}) {
        std::vector<AuthoredText>& lines = step.*list;
        std::erase_if(lines, [](const AuthoredText& line) { return line.trimmed().empty(); });
        for (const AuthoredText& text : orphan.*list) {
            if (!is_typed(text)) continue;
            const auto same = std::ranges::find(lines, text.original, &AuthoredText::original);
            const bool is_new = text.original.empty() || same == lines.end();
            (is_new ? lines.emplace_back() : *same).typed = text.typed;
        }
    }
}

std::vector<const raft::sim::Annotation*> AnnotationsOf(const AuthoringState& state) {
    std::vector<const raft::sim::Annotation*> annotations;
    for (const raft::sim::Command& command : state.step_commands) {
        if (const auto* const annotation = command.As<raft::sim::Annotation>())
            annotations.push_back(annotation);
    }
    return annotations;
}

// Returns the index of the step's annotation that has an unfinished rewording, or else 0.
std::size_t AnnotationToContinue(const AuthoringState& state, const StepDrafts& drafts) {
    const auto annotations = AnnotationsOf(state);
    for (std::size_t i = 0; i < annotations.size(); ++i) {
        for (const Rewording& one : drafts.rewordings) {
            if (one.is_changed() &&
                std::ranges::count(one.script_commands, raft::sim::Command(*annotations[i])) > 0)
                return i;
        }
    }
    return 0;
}

// Each choice has a digit key.
constexpr std::size_t kAuthoredChoicesMax = 9;

class AuthoringDialog {
  public:
    using Tab = AuthoringState::Tab;

    explicit AuthoringDialog(const View& view) : view_(view) {}

    // Fills the draft from the page on screen, if it has a text or a question.
    void EditStepOnScreen() {
        for (const Tab tab : {Tab::kCaption, Tab::kQuestion, Tab::kNote}) {
            if (!CanEdit(tab)) continue;
            FillFromStep(tab);
            if (drafts_.rewordings.back().is_changed()) return;  // It was left unfinished.
        }
        state_.tab = state_.step_tab = Tab::kCaption;
        state_.rewording_tab.reset();
        if (const std::optional<Tab> tab = EditingTab()) FillFromStep(*tab);
    }

    void Describe(Form& form) {
        if (state_.tab != Tab::kSave && ImGui::IsKeyChordPressed(ImGuiMod_Ctrl | ImGuiKey_S)) {
            state_.tab = Tab::kSave;
            state_.is_focus_pending = true;
        }
        AddTabs(form);
        if (state_.tab != Tab::kSave) {
            AddStepNotes(form);
            AddOrphans(form);
            state_.step_tab = state_.tab;
            state_.has_shown_draft = true;
        }
        if (state_.tab == Tab::kCaption) AddCaptionTab(form);
        if (state_.tab == Tab::kNote) AddNoteTab(form);
        if (state_.tab == Tab::kQuestion) AddQuestionTab(form);
        if (state_.tab == Tab::kSave) AddSaveTab(form);
        if (is_rewording()) drafts_.rewordings.back().new_commands = Commands();
        form.Footer();
        if (state_.discarding_tab != state_.tab) state_.discarding_tab.reset();
        if (state_.discarding_tab) {
            AddDiscardQuestion(form);
        } else if (state_.tab == Tab::kSave) {
            AddShareButtons(form);
        } else {
            AddStepButtons(form);
        }
    }

  private:
    [[nodiscard]] bool is_rewording() const {
        return state_.rewording_tab == state_.step_tab && !drafts_.rewordings.empty();
    }
    [[nodiscard]] StepDraft& draft() const {
        return is_rewording() ? drafts_.rewordings.back().draft : drafts_.new_step;
    }

    // ---- The tabs ----

    void AddTabs(Form& form) {
        for (const auto& [tab, name] : {std::pair(Tab::kCaption, _("Caption")),
                                        std::pair(Tab::kNote, _("Note", "on an entry")),
                                        std::pair(Tab::kQuestion, _("Question")),
                                        std::pair(Tab::kSave, _("Save and share"))}) {
            if (!form.Button(name, {.is_on = state_.tab == tab})) continue;
            // A rewording goes on with the step's other text. Notes are chosen from their list.
            if (state_.rewording_tab && state_.rewording_tab != tab && tab != Tab::kNote &&
                tab != Tab::kSave && CanEdit(tab))
                FillFromStep(tab);
            state_.tab = tab;
            state_.is_focus_pending = true;
        }
    }

    // Says why the page on screen cannot be edited, and offers its unfinished rewordings.
    void AddStepNotes(Form& form) {
        if (state_.step_commands.empty() && state_.can_add_step &&
            view_.app_state.narration.page > 0) {
            form.Note(
                _("The run has left the step on screen. To edit that step, first add a step here, "
                  "or choose Start over."));
        }
        const auto is_on_other_tab = [&](const Rewording& one) {
            return TabOf(one) != state_.tab && CanEdit(TabOf(one)) && IsUnfinished(one, TabOf(one));
        };
        if (std::ranges::any_of(drafts_.rewordings, is_on_other_tab))
            form.Note(_("Your changes on another tab stay a draft until you click Replace there."));
        if (state_.rewording_tab) return;
        const auto unfinished = std::ranges::find_if(drafts_.rewordings, [&](const Rewording& one) {
            return CanEdit(TabOf(one)) && IsUnfinished(one, TabOf(one));
        });
        if (unfinished == drafts_.rewordings.end()) return;
        if (form.Button(_("Continue your draft of this step"))) FillFromStep(TabOf(*unfinished));
        form.NewLine();
    }

    // Returns whether `rewording` was begun on `tab` of the page on screen, and has changes.
    // REQUIRES: `CanEdit(tab)`.
    [[nodiscard]] bool IsUnfinished(const Rewording& rewording, Tab tab) const {
        const std::vector<raft::sim::Command> commands = CommandsEditedBy(tab);
        const auto is_in_step = [&](const raft::sim::Command& command) {
            return std::ranges::count(commands, command) > 0;
        };
        return rewording.is_changed() && rewording.language == view_.ui.language &&
               std::ranges::all_of(rewording.script_commands, is_in_step);
    }

    // Offers the drafts whose steps are gone. None takes the place of other typed text.
    void AddOrphans(Form& form) {
        std::vector<Rewording>& all = drafts_.rewordings;
        const std::size_t count = all.size() - (state_.rewording_tab && !all.empty() ? 1 : 0);
        for (std::size_t i = 0; i < count; ++i) {
            if (!all[i].is_orphan()) continue;
            const Tab tab = TabOf(all[i]);
            StepDraft orphan = FieldsOf(tab, all[i].draft);
            form.Note(raft::FormatText(
                _("The step of this draft was changed or deleted: {text}"),
                {{"text", orphan.caption.typed + orphan.note.typed + orphan.question.typed}}));
            const bool is_free = state_.rewording_tab == tab ? !all.back().is_changed()
                                                             : !drafts_.new_step.has_text();
            const std::string id = "orphan-" + std::to_string(i);
            const bool is_chosen =
                form.Button(_("Continue it here"), {.is_enabled = is_free, .id = id});
            form.NewLine();
            if (!is_chosen) continue;
            const raft::Language language = all[i].language;
            all.erase(all.begin() + static_cast<std::ptrdiff_t>(i));
            state_.tab = state_.step_tab = tab;
            state_.is_focus_pending = true;
            orphan.note_targets = draft().note_targets;
            if (is_rewording()) {
                TakeTypedSlideTexts(orphan, language, draft());
                orphan.slide_title = draft().slide_title;
                orphan.points = draft().points;
                orphan.speaker_notes = draft().speaker_notes;
            }
            draft() = std::move(orphan);
            return;
        }
    }

    [[nodiscard]] static Tab TabOf(const Rewording& rewording) {
        const raft::sim::Command& last = rewording.old_commands.back();
        if (last.Is<raft::sim::Annotation>()) return Tab::kNote;
        return last.Is<raft::sim::Say>() ? Tab::kCaption : Tab::kQuestion;
    }

    // Returns `all` without the fields that `tab` does not show.
    [[nodiscard]] static StepDraft FieldsOf(Tab tab, StepDraft all) {
        if (tab == Tab::kNote) return {.note = all.note};  // Its targets may not exist here.
        if (tab == Tab::kCaption)
            return {all.slide_title, all.points, all.speaker_notes, all.caption};
        all.caption = all.note = {};
        return all;
    }

    // A proposed text is selected, so that typing replaces it. A draft is continued at its end.
    void AddFirstField(Form& form, const MsgId& label, std::string& text, FieldStyle style) {
        style.takes_focus = state_.is_focus_pending && !ImGui::IsAnyMouseDown();
        if (style.takes_focus) state_.is_focus_pending = false;
        form.Field(label, text, style);
    }

    void AddFirstField(Form& form, const MsgId& label, AuthoredText& text) {
        AddFirstField(form, label, text.typed,
                      {.is_draft = text.typed != text.original.In(view_.ui.language)});
    }

    // Adds the field of one item of a list, and returns whether Enter was pressed in it.
    bool AddListField(Form& form, const FormText& label, const std::string& id, AuthoredText& text,
                      bool takes_focus) {
        // Typing replaces only the placeholder of a new slide. Enter also leads to other items.
        const bool is_draft = text.typed != view_.Say(_("A point"));
        const FieldState field =
            form.Field(label, text.typed,
                       {.width = -1, .takes_focus = takes_focus, .is_draft = is_draft, .id = id});
        form.NewLine();
        is_in_list_ |= field.has_focus;
        // A web page sends the key of the focused field along with Enter.
        return (field.has_focus || view_.ViewState<HtmlPage>().input.value.ends_with(id)) &&
               form.Entered();
    }

    // Adds one field for each of `texts`, and an empty one for the next.
    void AddFieldList(Form& form, const MsgId& label, const std::string& id,
                      std::vector<AuthoredText>& texts) {
        if (texts.empty()) texts.emplace_back();
        form.Group(label);
        bool is_entered = false;
        for (std::size_t i = 0; i < texts.size(); ++i) {
            is_entered = AddListField(form, label, id + std::to_string(i), texts[i], is_entered);
            if (!texts.back().trimmed().empty()) texts.emplace_back();
        }
    }

    void AddSlideFields(Form& form) {
        form.Field(_("Slide title (optional; it also applies to the following steps)"),
                   draft().slide_title.typed);
        AddFieldList(form, _("Points (optional; they replace the picture)"), "point-",
                     draft().points);
        AddFieldList(form, _("Speaker notes (optional)"), "speaker-note-", draft().speaker_notes);
    }

    void AddCaptionTab(Form& form) {
        AddFirstField(form, _("Caption"), draft().caption);
        form.Note(
            _("Playback stops at this moment and shows the caption. After a question, a caption "
              "explains its answer."));
        if (is_rewording() && CanEdit(Tab::kQuestion)) {
            if (form.Button(_("Add a caption after the question"))) {
                state_.rewording_tab.reset();
                state_.is_focus_pending = true;
            }
            form.NewLine();
        }
        AddSlideFields(form);
    }

    // Adds a button for each note, box or arrow of the page on screen, which opens it for editing.
    void AddAnnotationList(Form& form) {
        const auto annotations = AnnotationsOf(state_);
        if (annotations.empty()) return;
        form.Note(_("Add a note, or choose one of this step to change or delete it."));
        if (form.Button(_("New note"), {.is_on = !is_rewording()}) && is_rewording()) {
            state_.rewording_tab.reset();
            state_.is_focus_pending = true;
        }
        for (std::size_t i = 0; i < annotations.size(); ++i) {
            const raft::sim::Annotation& annotation = *annotations[i];
            const std::string label = annotation.text.empty()
                                          ? raft::sim::Print(annotation)
                                          : view_.translator.Say(annotation.text);
            const bool is_open = is_rewording() && i == state_.annotation_index;
            const std::string id = "annotation-" + std::to_string(i);
            if (!form.Button(label, {.is_on = is_open, .id = id})) continue;
            state_.annotation_index = i;
            FillFromStep(Tab::kNote);
        }
        form.NewLine();
    }

    // Returns the annotation of the page on screen that the Note tab can edit, or null.
    [[nodiscard]] const raft::sim::Annotation* ChosenAnnotation() const {
        const auto annotations = AnnotationsOf(state_);
        return annotations.empty() ? nullptr : annotations[state_.annotation_index];
    }

    // The dialog has no controls for the place of a box, an arrow, or a note on something other
    // than servers or entries.
    [[nodiscard]] bool EditsOnlyText() const {
        if (!is_rewording()) return false;
        const raft::sim::Annotation& chosen = *ChosenAnnotation();
        return chosen !=
               raft::sim::Annotation{.targets = {chosen.targets.servers, chosen.targets.entries},
                                     .text = chosen.text};
    }

    void AddNoteTab(Form& form) {
        constexpr raft::Index kEntriesMax = 14;
        AddAnnotationList(form);
        AddFirstField(form, _("The note"), draft().note);
        if (EditsOnlyText()) return;
        form.Note(_("Click the entries or servers that it points at. Each entry shows its term."));
        const raft::sim::ScreenTargets& targets = draft().note_targets;
        std::size_t hidden_count = targets.servers.size() + targets.entries.size();
        const auto toggle = [&](const std::string& id, const std::string& text, auto& list,
                                auto item) {
            const bool is_selected = std::ranges::count(list, item) > 0;
            hidden_count -= is_selected ? 1 : 0;
            if (!form.Button(text, {.is_on = is_selected, .id = id})) return;
            if (std::erase(list, item) == 0) list.push_back(item);
        };
        raft::Index last_index = 0;
        for (const raft::sim::Server& server : view_.cluster.servers())
            last_index = std::max(last_index, server.node().log().last_index());
        const raft::Index first_shown_index = last_index - std::min(last_index, kEntriesMax) + 1;
        for (const raft::sim::Server& server : view_.cluster.servers()) {
            const std::string id = raft::PrintServer(server.id());
            toggle(id, view_.translator.Server(server.id()), draft().note_targets.servers,
                   server.id());
            const raft::Log& log = server.node().log();
            for (auto index = first_shown_index; index <= log.last_index(); ++index) {
                if (index < log.first_index()) {
                    form.Paragraph({}, {.width = 28});  // Keeps equal indexes below each other.
                    continue;
                }
                toggle(id + "-" + std::to_string(index), std::to_string(log.At(index).term),
                       draft().note_targets.entries,
                       raft::sim::ScreenTargets::EntryOf{server.id(), index});
            }
            form.NewLine();
        }
        if (hidden_count == 0) return;  // A draft may be from another moment of the run.
        form.Note(_("The note points at something that is not shown here."));
        if (form.Button(_("Clear the selection"))) draft().note_targets = {};
    }

    // Returns the typed choices, and one for each server that is not among them.
    [[nodiscard]] std::vector<AuthoredChoice> ChoicesWithServers() const {
        const auto text_of = [](const AuthoredChoice& choice) { return choice.text.trimmed(); };
        std::vector<AuthoredChoice> choices = draft().choices;
        std::erase_if(choices,
                      [&](const AuthoredChoice& choice) { return text_of(choice).empty(); });
        for (const raft::sim::Server& server : view_.cluster.servers()) {
            const std::string name = view_.translator.Server(server.id());
            if (std::ranges::count(choices, name, text_of) == 0) choices.push_back({{name}});
        }
        return choices;
    }

    void AddQuestionTab(Form& form) {
        AddFirstField(form, _("The question"), draft().question);
        form.Note(_("The choices. Click Right beside each right one."));
        bool is_entered = false;
        for (std::size_t i = 0; i < draft().choices.size(); ++i) {
            AuthoredChoice& choice = draft().choices[i];
            if (form.Choice(ChoiceKind::kManyOf, _("Right", "a choice"), choice.is_correct))
                choice.is_correct = !choice.is_correct;
            const raft::LocalizedText label = raft::FormatText(_("Choice {n}"), {{"n", i + 1}});
            const bool is_last = i + 1 == draft().choices.size();
            const bool is_new = is_last && std::exchange(state_.has_new_choice, false);
            is_entered = AddListField(form, label, std::string(label.english()), choice.text,
                                      is_entered || is_new);
            const bool needs_row = is_last && !choice.text.trimmed().empty();
            if (is_entered && needs_row && i + 1 < kAuthoredChoicesMax)
                draft().choices.emplace_back();
        }
        if (form.Button(_("Add a choice"),
                        {.is_enabled = draft().choices.size() < kAuthoredChoicesMax})) {
            draft().choices.emplace_back();
            state_.has_new_choice = true;
        }
        std::vector<AuthoredChoice> with_servers = ChoicesWithServers();
        if (form.Button(_("One choice per server"),
                        {.is_enabled = with_servers.size() <= kAuthoredChoicesMax}))
            draft().choices = std::move(with_servers);
        if (form.Choice(ChoiceKind::kOnOff, _("Select all that apply"), SelectsAll()))
            draft().is_multi_select = !draft().is_multi_select;
        AddSlideFields(form);
    }

    void AddSaveTab(Form& form) {
        form.Group(_("File"));
        AddFirstField(form, _("File"), state_.path, {.width = -90});
        BrowseButton(form, state_.path, ".raft");
        form.Field(_("Title"), state_.title.typed);
        form.Group(_("Save as"));
        MsgId label = _("Scenario");
        MsgId note = _("A scenario shows its steps in the sandbox, with all panels.");
        if (view_.app_state.narration.kind == RunKind::kLecture) {
            label = view_.app_state.is_example ? _("Slides") : _("Lecture");
            note = _("Each step is a slide that you can present or export.");
        }
        if (form.Choice(ChoiceKind::kOneOf, label, !state_.as_lesson, {.note = note}))
            state_.as_lesson = false;
        if (form.Choice(ChoiceKind::kOneOf, _("Lesson"), state_.as_lesson,
                        {.note = _("A lesson shows one step at a time, and students can hand in "
                                   "their answers.")}))
            state_.as_lesson = true;
        form.EndGroup();
        form.Switch(
            _("English only", "the interface's language"), state_.in_one_language,
            {.note = state_.in_one_language ? _("The copy omits the script's other languages.")
                                            : _("The copy keeps all of the script's languages.")});
    }

    // ---- The result ----

    [[nodiscard]] std::ptrdiff_t RightChoices() const {
        return std::ranges::count_if(draft().choices, [](const AuthoredChoice& choice) {
            return choice.is_correct && !choice.text.trimmed().empty();
        });
    }
    [[nodiscard]] bool SelectsAll() const { return draft().is_multi_select || RightChoices() > 1; }

    // Returns why the draft cannot become a step yet; empty if it can.
    [[nodiscard]] MsgId WhyIncomplete() const {
        if (!state_.can_add_step) {
            return _(
                "No step can be added here, because this script has several clusters, branches or "
                "tasks. Return to one of its steps; your text stays as a draft.");
        }
        // The title's line also names the picture.
        if (EditedCommand<raft::sim::SlideTitle>().view && draft().slide_title.trimmed().empty())
            return _("This slide needs a title to keep its picture.");
        const bool has_title = !draft().slide_title.trimmed().empty() ||
                               !view_.app_state.narration.slide.title.empty();
        if (!has_title &&
            std::ranges::any_of(Commands(), &raft::sim::Command::Is<raft::sim::SlidePoint>))
            return _("Points need a slide title.");
        if (state_.step_tab == Tab::kCaption) {
            return Unless(is_rewording() || !draft().caption.trimmed().empty() ||
                              !draft().slide_title.trimmed().empty(),
                          _("Type the caption."));
        }
        if (state_.step_tab == Tab::kNote) {
            if (draft().note.trimmed().empty()) return _("Type the note.");
            return Unless(EditsOnlyText() || draft().note_targets.servers.empty() !=
                                                 draft().note_targets.entries.empty(),
                          _("Click either entries or servers."));
        }
        if (draft().question.trimmed().empty()) return _("Type the question.");
        const auto has_text = [](const AuthoredChoice& choice) {
            return !choice.text.trimmed().empty();
        };
        if (std::ranges::count_if(draft().choices, has_text) < 2)
            return _("Type at least two choices.");
        return Unless(RightChoices() > 0, _("Mark at least one choice as right."));
    }

    // They form a valid step only if the draft is complete.
    [[nodiscard]] std::vector<raft::sim::Command> Commands() const {
        using Verdict = raft::sim::Choice::Verdict;
        const Language language = view_.ui.language;
        if (state_.step_tab == Tab::kNote) {
            auto note = EditsOnlyText() ? *ChosenAnnotation()
                                        : raft::sim::Annotation{.targets = draft().note_targets};
            note.text = draft().note.Result(language);
            return {note};
        }
        std::vector<raft::sim::Command> commands;
        if (!draft().slide_title.trimmed().empty()) {
            const auto* const old_title = InStep<raft::sim::SlideTitle>();
            commands.emplace_back(raft::sim::SlideTitle{
                draft().slide_title.Result(language),
                old_title != nullptr && is_rewording() ? old_title->view : std::nullopt});
        }
        for (const AuthoredText& point : draft().points) {
            if (!point.trimmed().empty())
                commands.emplace_back(raft::sim::SlidePoint{point.Result(language)});
        }
        for (const AuthoredText& note : draft().speaker_notes) {
            if (!note.trimmed().empty())
                commands.emplace_back(raft::sim::SpeakerNote{note.Result(language)});
        }
        if (state_.step_tab == Tab::kCaption) {
            auto say = EditedCommand<raft::sim::Say>();
            say.text = draft().caption.Result(language);
            commands.emplace_back(std::move(say));
            return commands;
        }
        auto question = EditedCommand<raft::sim::Question>();
        question.text = draft().question.Result(language);
        question.is_multi_select = SelectsAll();
        commands.emplace_back(std::move(question));
        for (const AuthoredChoice& authored_choice : draft().choices) {
            if (authored_choice.text.trimmed().empty()) continue;
            raft::sim::Choice choice = authored_choice.original;
            choice.text = authored_choice.text.Result(language);
            // The dialog has no control for a partly right choice, so it stays one unless marked.
            // "Select all that apply" allows only right and wrong choices.
            if (authored_choice.is_correct) {
                choice.verdict = Verdict::kRight;
            } else if (choice.verdict != Verdict::kHalf || SelectsAll()) {
                choice.verdict = Verdict::kWrong;
            }
            commands.emplace_back(std::move(choice));
        }
        return commands;
    }

    [[nodiscard]] EditStep DraftAsEdit() const {
        return {is_rewording() ? EditStep::Kind::kReplace : EditStep::Kind::kAdd, Commands(),
                state_.annotation_index};
    }

    // Returns the step that Save includes: the one that was being typed, if it is complete.
    [[nodiscard]] std::optional<EditStep> EditToSave() const {
        if (!state_.has_shown_draft || !WhyIncomplete().empty()) return std::nullopt;
        if (is_rewording() && !drafts_.rewordings.back().is_changed()) return std::nullopt;
        return DraftAsEdit();
    }

    // Returns the first such command of the page on screen, or null.
    template <class Struct>
    [[nodiscard]] const Struct* InStep() const {
        const auto found =
            std::ranges::find_if(state_.step_commands, &raft::sim::Command::Is<Struct>);
        return found == state_.step_commands.end() ? nullptr : found->template As<Struct>();
    }

    // Returns the command that the draft replaces, so that the fields without a control are kept.
    // For a new page, returns the defaults.
    template <class Struct>
    [[nodiscard]] Struct EditedCommand() const {
        const Struct* const old_command = is_rewording() ? InStep<Struct>() : nullptr;
        return old_command != nullptr ? *old_command : Struct{};
    }

    // Returns whether the page on screen has what `tab` edits.
    [[nodiscard]] bool CanEdit(Tab tab) const {
        if (tab == Tab::kCaption) return InStep<raft::sim::Say>() != nullptr;
        if (tab == Tab::kNote) return ChosenAnnotation() != nullptr;
        const auto* const choice = InStep<raft::sim::Choice>();
        return choice != nullptr && !choice->text.empty();
    }

    // Returns the tab that can edit the page on screen, preferably the open one.
    [[nodiscard]] std::optional<Tab> EditingTab() const {
        for (const Tab tab : {state_.tab, Tab::kCaption, Tab::kQuestion}) {
            if (CanEdit(tab)) return tab;
        }
        return std::nullopt;
    }

    // Returns the commands of the page on screen that `tab` edits. REQUIRES: `CanEdit(tab)`.
    [[nodiscard]] std::vector<raft::sim::Command> CommandsEditedBy(Tab tab) const {
        namespace sim = raft::sim;
        if (tab == Tab::kNote) return {*ChosenAnnotation()};
        std::vector<sim::Command> commands;
        for (const sim::Command& command : state_.step_commands) {
            const bool is_text = tab == Tab::kCaption ? command.Is<sim::Say>()
                                                      : command.Is<sim::Question, sim::Choice>();
            if (is_text || command.Is<sim::SlideTitle, sim::SlidePoint, sim::SpeakerNote>())
                commands.push_back(command);
        }
        return commands;
    }

    // Opens a rewording of the page on screen, or continues an unfinished one.
    void FillFromStep(Tab tab) {
        std::vector<Rewording>& all = drafts_.rewordings;
        std::erase_if(all, [](const Rewording& one) { return !one.is_changed(); });
        state_.rewording_tab = state_.tab = state_.step_tab = tab;
        state_.is_focus_pending = true;
        Rewording& opened = all.emplace_back(Rewording{.language = view_.ui.language});
        CopyTextsOfStep();
        opened.old_commands = opened.new_commands = Commands();
        opened.script_commands = CommandsEditedBy(tab);
        const auto unfinished =
            std::ranges::find_if(all, [&](const Rewording& one) { return IsUnfinished(one, tab); });
        if (unfinished == all.end()) return;
        if (unfinished->script_commands != opened.script_commands)
            AddGainedTexts(opened.draft, unfinished->draft);
        opened.draft = std::move(unfinished->draft);
        opened.new_commands = Commands();
        all.erase(unfinished);
    }

    void CopyTextsOfStep() {
        const Language language = view_.ui.language;
        for (const raft::sim::Command& command : state_.step_commands) {
            if (const auto* point = command.As<raft::sim::SlidePoint>())
                draft().points.emplace_back().Set(point->text, language);
            if (const auto* note = command.As<raft::sim::SpeakerNote>())
                draft().speaker_notes.emplace_back().Set(note->text, language);
        }
        if (const auto* slide = InStep<raft::sim::SlideTitle>())
            draft().slide_title.Set(slide->text, language);
        if (const auto* say = InStep<raft::sim::Say>()) draft().caption.Set(say->text, language);
        if (const auto* note = ChosenAnnotation()) {
            draft().note.Set(note->text, language);
            draft().note_targets = {note->targets.servers, note->targets.entries};
        }
        if (const auto* question = InStep<raft::sim::Question>()) FillFromQuestion(*question);
    }

    void FillFromQuestion(const raft::sim::Question& question) {
        const Language language = view_.ui.language;
        draft().question.Set(question.text, language);
        draft().is_multi_select = question.is_multi_select;
        draft().choices.clear();
        for (const raft::sim::Command& command : state_.step_commands) {
            const auto* const choice = command.As<raft::sim::Choice>();
            if (choice == nullptr) continue;
            draft().choices.push_back(
                {{}, choice->verdict == raft::sim::Choice::Verdict::kRight, *choice});
            draft().choices.back().text.Set(choice->text, language);
        }
    }

    // What was typed on the other tabs stays.
    void DiscardDraft() {
        if (!is_rewording()) return drafts_.OnEdit(DraftAsEdit());
        drafts_.rewordings.pop_back();
        FillFromStep(state_.step_tab);
    }

    void AskBeforeDiscarding() { state_.discarding_tab = state_.tab; }

    // Takes the place of the buttons. Neither answer is where the click that led here was.
    void AddDiscardQuestion(Form& form) {
        form.Paragraph(_("Discard what you have typed? This cannot be undone."),
                       {.is_strong = true, .is_small = true, .is_announced = true});
        const auto close = [&] { state_.discarding_tab.reset(); };
        const auto discard = [&] {
            close();
            if (state_.tab != Tab::kSave) return DiscardDraft();
            drafts_ = {};
        };
        form.Actions({{"###discard", _("Discard"), discard}, {"###keep", _("Keep it"), close}});
    }

    // Where a page has several texts, it deletes only that of the open tab.
    [[nodiscard]] DialogButton DeleteButton() const {
        namespace sim = raft::sim;
        const auto button = [&](const MsgId& label, std::vector<sim::Command> part,
                                bool is_enabled) {
            const EditStep edit{EditStep::Kind::kDelete, std::move(part), state_.annotation_index};
            return DialogButton{"###delete-step", label, [this, edit] { view_.PostIntent(edit); },
                                is_enabled};
        };
        // A step can have several notes, so the one to delete must be on screen.
        if (state_.tab == Tab::kNote)
            return button(_("Delete the note"), {sim::Annotation{}}, is_rewording());
        if (InStep<sim::Say>() == nullptr || InStep<sim::Question>() == nullptr)
            return button(_("Delete this step"), {}, !state_.step_commands.empty());
        if (state_.tab == Tab::kCaption) return button(_("Delete the caption"), {sim::Say{}}, true);
        return button(_("Delete the question"), {sim::Question{}}, true);
    }

    // Adds what the draft lacks, and the buttons.
    void AddStepButtons(Form& form) {
        const MsgId incomplete_reason = WhyIncomplete();
        const bool warns = incomplete_reason.empty() && draft().LosesTranslation(view_.ui.language);
        form.Note(warns ? _("A text that you have changed loses its translations.")
                        : incomplete_reason);
        const auto submit = [&] { view_.PostIntent(DraftAsEdit()); };
        const std::optional<Tab> tab = EditingTab();
        const bool has_draft =
            is_rewording() ? drafts_.rewordings.back().is_changed() : draft().has_text();
        // All are always shown, so that none takes the place of another.
        form.Actions(
            {{"###discard-draft", _("Discard draft"), [&] { AskBeforeDiscarding(); }, has_draft},
             DeleteButton(),
             {"###edit-step", _("Edit this step"), [&] { FillFromStep(*tab); },
              tab && !is_rewording()},
             {"###add-step", is_rewording() ? _("Replace") : _("Add here"), submit,
              incomplete_reason.empty()}});
        // Whoever types a list or choices may well press Enter after each item.
        const bool accepts_enter = !is_in_list_ && state_.tab != Tab::kQuestion;
        if (form.Entered() && accepts_enter && incomplete_reason.empty()) submit();
    }

    void AddShareButtons(Form& form) {
        const std::string path(raft::Trim(state_.path));
        const bool is_renamed =
            state_.title.trimmed() != state_.title.original.In(view_.ui.language);
        const std::string title = is_renamed ? state_.title.trimmed() : "";
        const auto only_language =
            state_.in_one_language ? std::optional(view_.ui.language) : std::nullopt;
        const std::optional<EditStep> edit = EditToSave();
        StepDrafts left_out = drafts_;
        if (edit) {
            left_out.OnEdit(*edit);
            form.Note(_("The step that you have typed is included."));
        }
        if (left_out.has_text())
            form.Note(_("Some text that you have typed is not in a step yet, and is left out."));
        if (left_out.has_text() && !state_.can_add_step) form.Note(WhyIncomplete());
        const auto share = [&](const std::string& to) {
            view_.PostIntent(ShareScript{to, title, state_.as_lesson, only_language, edit});
        };
        if (!title.empty() && state_.title.LosesTranslation(view_.ui.language))
            form.Note(_("A text that you have changed loses its translations."));
        std::vector<DialogButton> buttons;
        if (left_out.has_text())
            buttons.push_back(
                {"###discard-drafts", _("Discard all drafts"), [&] { AskBeforeDiscarding(); }});
        buttons.push_back({"###copy-link", _("Copy link"), [&] { share(""); }});
        buttons.push_back({"###save", _("Save"), [&] { share(path); }, !path.empty()});
        form.Actions(buttons);
        if (form.Entered() && !path.empty()) share(path);
    }

    const View& view_;
    AuthoringState& state_ = view_.ViewState<AuthoringState>();
    StepDrafts& drafts_ = DraftsOf(view_);
    bool is_in_list_ = false;  // A point, a speaker note or a choice has the focus.
};

}  // namespace

void OpenAuthoringDialog(const View& view) {
    AuthoringState& state = view.ViewState<AuthoringState>();
    StepDraft& draft = DraftsOf(view).new_step;
    // From the overview of a lecture, the dialog is opened to reword the slide.
    const bool is_rewording = view.ui.IsOpen(Dialog::kEditSlides);
    state.rewording_tab.reset();
    state.discarding_tab.reset();
    state.step_commands = view.app_state.step_commands();
    state.annotation_index = AnnotationToContinue(state, DraftsOf(view));
    state.can_add_step = !state.step_commands.empty() || view.app_state.can_add_step();
    state.tab = state.step_tab;
    const Target& selected = view.ui.selected_target;
    const bool is_new_note = draft.note.trimmed().empty();  // A draft keeps what it points at.
    if (is_new_note) draft.note_targets = {};
    if (selected.kind == TargetKind::kEntry && !is_rewording) {
        if (is_new_note)
            draft.note_targets.entries = {{NodeAt(selected.id), selected.secondary_id}};
        state.tab = AuthoringState::Tab::kNote;
    }
    state.is_focus_pending = true;
    state.title.Set(view.app_state.title, view.ui.language);
    state.as_lesson = view.app_state.is_saved_as_lesson();
    state.in_one_language = state.has_shown_draft = false;
    state.path = view.app_state.default_save_path(".raft", "");
    if (is_rewording) AuthoringDialog(view).EditStepOnScreen();
    view.ui.Open(Dialog::kAuthoring);
    if (view.app_state.playing) view.PostIntent(Pause{});
}

void OpenAuthoringDialogToSave(const View& view) {
    OpenAuthoringDialog(view);
    view.ViewState<AuthoringState>().tab = AuthoringState::Tab::kSave;
}

void DrawAuthoringDialog(const View& view, Vec2 /*screen*/) {
    // Opposite the logs, so that they stay in sight.
    const bool logs_are_left = view.ui.stage_view == ViewById("logs") ||
                               (view.InLesson() && !view.Shows(raft::sim::ScreenPart::kRing));
    const AuthoringState& state = view.ViewState<AuthoringState>();
    const bool is_saving = state.tab == AuthoringState::Tab::kSave;
    const MsgId title = is_saving ? _("Save as a script")
                        : view.ui.IsOpen(Dialog::kEditSlides) && state.rewording_tab == state.tab
                            ? _("Reword the slide")
                            : _("Add a caption, note or question");
    ShowDialog(view,
               {.id = "###authoring",
                .title = title,
                .height = 500,
                .style = {.alignment = {logs_are_left ? 1.0F : 0.0F, 0.5F}}},
               [&](Form& form) { AuthoringDialog(view).Describe(form); });
}

}  // namespace render::views
