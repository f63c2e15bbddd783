// The dialog that adds a caption, a note or a question at the current position, and saves or shares
// the result.
#include <algorithm>
#include <array>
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
#include "render/state/view_kinds.h"

namespace render::views {

namespace {

// A text that is being typed, and the text of the script that it replaces, if any.
struct AuthoredText {
    static constexpr std::size_t kTypedBytesMax = 900;  // In addition to the original text.

    std::vector<char> buffer = std::vector<char>(kTypedBytesMax);
    raft::LocalizedText original{};

    void Set(const raft::LocalizedText& text, Language language) {
        original = text;
        const std::string shown_text = text.In(language);
        buffer.resize(shown_text.size() + kTypedBytesMax);
        SetFieldText(buffer, shown_text);
    }
    [[nodiscard]] std::string trimmed() const { return std::string(raft::Trim(buffer.data())); }
    // Returns what was typed. A changed text loses its translations, which would no longer match.
    [[nodiscard]] raft::LocalizedText Result(Language language) const {
        return trimmed() == raft::Trim(original.In(language)) ? original
                                                              : raft::LocalizedText(trimmed());
    }
};

struct AuthoredChoice {
    AuthoredText text{};
    bool is_correct = false;
    raft::sim::Choice original{};  // Keeps its feedback when a question is edited.
};

// What has been typed. It is kept when the dialog is closed, until it has been added.
struct AuthoringForm {
    AuthoredText slide_title{};
    std::vector<AuthoredText> points{};
    std::vector<AuthoredText> speaker_notes{};
    AuthoredText caption{};
    AuthoredText note{};
    raft::sim::ScreenTargets note_targets{};
    AuthoredText question{};
    std::vector<AuthoredChoice> choices = std::vector<AuthoredChoice>(2);
    bool is_multi_select = false;
    bool replaces_page = false;  // The form was filled from the page on screen.

    // Makes the form a new step: keeps the typed texts, but not the translations and feedback of
    // the page that it was filled from.
    void DetachFromPage() {
        replaces_page = false;
        for (AuthoredText* const text : {&slide_title, &caption, &note, &question})
            text->original = raft::LocalizedText();
        for (AuthoredText& text : points) text.original = raft::LocalizedText();
        for (AuthoredText& text : speaker_notes) text.original = raft::LocalizedText();
        for (AuthoredChoice& choice : choices) {
            choice.text.original = raft::LocalizedText();
            choice.original = {};
        }
    }
};

struct AuthoringState {
    enum class Tab : std::uint8_t { kCaption, kNote, kQuestion, kSave };

    Tab tab = Tab::kCaption;
    bool is_focus_pending = false;  // The tab's first field is yet to be focused.
    // `AppState::step_commands` when the dialog opened.
    std::vector<raft::sim::Command> step_commands{};
    AuthoredText title{};
    std::array<char, 400> path{};
    bool as_lesson = false;
    bool in_one_language = false;
};

// Each choice has a digit key.
constexpr std::size_t kAuthoredChoicesMax = 9;

// The form belongs to the session, so that it is empty again once a step has been added.
class AuthoringDialog {
  public:
    using Tab = AuthoringState::Tab;

    AuthoringDialog(const View& view, const Rect& area) : view_(view), area_(area) {}

    // Fills the form from the page on screen, if it has a text or a question.
    void EditStepOnScreen() {
        if (const std::optional<Tab> tab = EditingTab()) FillFromStep(*tab);
    }

    void Draw() {
        cursor_ = area_.min;
        DrawTabs();
        const Rect footer{{area_.min.x, area_.max.y - DialogButtonsHeight(theme_)}, area_.max};
        const Rect body{{area_.min.x, cursor_.y + row_height_ + theme_.spacing.medium},
                        {area_.max.x, footer.min.y - row_height_}};
        BeginPanel("###authoring-body", body, theme_.button_fill, true);
        cursor_ = {body.min.x, ImGui::GetCursorScreenPos().y};
        if (state_.tab == Tab::kCaption) DrawCaptionForm();
        if (state_.tab == Tab::kNote) DrawNoteForm();
        if (state_.tab == Tab::kQuestion) DrawQuestionForm();
        if (state_.tab == Tab::kSave) DrawSaveForm();
        ImGui::SetCursorScreenPos(ToImgui(cursor_));
        ImGui::Dummy({1, 1});
        EndPanel();
        if (state_.tab == Tab::kSave) {
            DrawShareButtons(footer);
        } else {
            DrawStepButtons(footer);
        }
    }

  private:
    // ---- Controls, laid out from left to right and from top to bottom ----

    [[nodiscard]] float right() const { return area_.max.x - theme_.spacing.large; }
    void NewRow() { cursor_ = {area_.min.x, cursor_.y + row_height_ + theme_.spacing.tight}; }

    void Label(const MsgId& text) {
        const float width = right() - cursor_.x;
        cursor_.y += theme_.spacing.tight;
        DrawWrappedText(view_, cursor_, view_.Say(text), FontKind::kRegular, theme_.font_size.small,
                        theme_.text_muted, width);
        cursor_.y += WrappedHeight(view_, view_.Say(text), FontKind::kRegular,
                                   theme_.font_size.small, width) +
                     theme_.spacing.tight;
    }

    [[nodiscard]] float ButtonWidth(const std::string& text) const {
        return std::max(ButtonLabelWidth(view_, text) + 2 * theme_.spacing.small, row_height_);
    }

    bool Button(const std::string& id, const std::string& text, ButtonStyle style = {}) {
        const Rect box{cursor_, cursor_ + Vec2{ButtonWidth(text), row_height_}};
        cursor_.x = box.max.x + theme_.spacing.tight;
        return TextButton(view_, id.c_str(), text, box, style);
    }

    // Fills the rest of the row. Returns true on Enter.
    bool Field(const std::string& id, std::span<char> text, bool is_first_field = false) {
        if (is_first_field && state_.is_focus_pending && !ImGui::IsAnyMouseDown()) {
            ImGui::SetKeyboardFocusHere();
            state_.is_focus_pending = false;
        }
        const bool enter_pressed =
            TextField(view_, id.c_str(), {cursor_, {right(), cursor_.y + row_height_}}, text,
                      FontKind::kRegular);
        NewRow();
        return enter_pressed;
    }

    void DrawTabs() {
        for (const auto& [tab, name] : {std::pair(Tab::kCaption, _("Caption")),
                                        std::pair(Tab::kNote, _("Note", "on an entry")),
                                        std::pair(Tab::kQuestion, _("Question")),
                                        std::pair(Tab::kSave, _("Save and share"))}) {
            const std::string id = "###authoring-tab-" + std::to_string(static_cast<int>(tab));
            if (!Button(id, view_.Say(name), {.is_on = state_.tab == tab})) continue;
            if (state_.tab != tab) form_.DetachFromPage();
            state_.tab = tab;
            state_.is_focus_pending = true;
        }
    }

    // ---- The forms ----

    // Draws one field for each of `texts`, and an empty one for the next.
    void FieldList(const std::string& id, std::vector<AuthoredText>& texts) {
        if (texts.empty() || !texts.back().trimmed().empty()) texts.emplace_back();
        for (std::size_t i = 0; i < texts.size(); ++i)
            Field(id + std::to_string(i + 1), texts[i].buffer);
    }

    void DrawSlideFields() {
        Label(_("Slide title (optional; it also applies to the following steps)"));
        submit_pressed_ |= Field("###slide-title", form_.slide_title.buffer);
        Label(_("Points (optional; they replace the picture)"));
        FieldList("###point-", form_.points);
        Label(_("Speaker notes (optional)"));
        FieldList("###speaker-note-", form_.speaker_notes);
    }

    void DrawCaptionForm() {
        Label(
            _("Playback stops at this moment and shows the caption. After a question, a caption "
              "explains its answer."));
        submit_pressed_ |= Field("###caption", form_.caption.buffer, true);
        DrawSlideFields();
    }

    void DrawNoteForm() {
        constexpr raft::Index kEntriesMax = 14;
        Label(_("The note"));
        submit_pressed_ |= Field("###note", form_.note.buffer, true);
        Label(_("Click the entries or servers that it points at. Each entry shows its term."));
        const auto toggle = [&](const std::string& id, const std::string& text, auto& list,
                                auto item) {
            const bool is_selected = std::ranges::count(list, item) > 0;
            if (!Button("###target-" + id, text, {.is_on = is_selected})) return;
            if (std::erase(list, item) == 0) list.push_back(item);
        };
        raft::Index last_index = 0;
        for (const raft::sim::Server& server : view_.cluster.servers())
            last_index = std::max(last_index, server.node().log().last_index());
        const raft::Index first_shown_index = last_index - std::min(last_index, kEntriesMax) + 1;
        for (const raft::sim::Server& server : view_.cluster.servers()) {
            const std::string id = raft::PrintServer(server.id());
            toggle(id, view_.translator.Server(server.id()), form_.note_targets.servers,
                   server.id());
            const float left = std::max(cursor_.x, area_.min.x + 2 * row_height_);
            const raft::Log& log = server.node().log();
            for (auto index = std::max(first_shown_index, log.first_index());
                 index <= log.last_index(); ++index) {
                cursor_.x = left + static_cast<float>(index - first_shown_index) *
                                       (row_height_ + theme_.spacing.tight);
                toggle(id + "-" + std::to_string(index), std::to_string(log.At(index).term),
                       form_.note_targets.entries,
                       raft::sim::ScreenTargets::EntryOf{server.id(), index});
            }
            NewRow();
        }
    }

    void DrawQuestionForm() {
        Label(_("The question"));
        Field("###question", form_.question.buffer, true);
        Label(_("The choices. Click Right beside each right one."));
        for (std::size_t i = 0; i < form_.choices.size(); ++i) {
            AuthoredChoice& choice = form_.choices[i];
            const std::string number = std::to_string(i + 1);
            const std::string button_label =
                (choice.is_correct ? "✓ " : "") + std::string(view_.Say(_("Right", "a choice")));
            const float field_left = cursor_.x + 76 * theme_.scale;
            if (Button("###right-" + number, button_label, {.primary = choice.is_correct}))
                choice.is_correct = !choice.is_correct;
            cursor_.x = std::max(cursor_.x, field_left);
            Field("###choice-text-" + number, choice.text.buffer);
        }
        const bool can_add_choice = form_.choices.size() < kAuthoredChoicesMax;
        if (Button("###add-choice", view_.Say(_("Add a choice")), {.enabled = can_add_choice}))
            form_.choices.emplace_back();
        const auto& servers = view_.cluster.servers();
        if (Button("###server-choices", view_.Say(_("One choice per server")),
                   {.enabled = servers.size() <= kAuthoredChoicesMax})) {
            form_.choices.assign(servers.size(), {});
            for (std::size_t i = 0; i < servers.size(); ++i)
                SetFieldText(form_.choices[i].text.buffer,
                             view_.translator.Server(servers[i].id()));
        }
        if (Button("###select-all", view_.Say(_("Select all that apply")), {.is_on = SelectsAll()}))
            form_.is_multi_select = !form_.is_multi_select;
        NewRow();
        DrawSlideFields();
    }

    void DrawSaveForm() {
        Label(_("Title"));
        Field("###script-title", state_.title.buffer, true);
        if (Button("###as-scenario", view_.Say(_("Scenario")), {.is_on = !state_.as_lesson}))
            state_.as_lesson = false;
        if (Button("###as-lesson", view_.Say(_("Lesson")), {.is_on = state_.as_lesson}))
            state_.as_lesson = true;
        NewRow();
        Label(state_.as_lesson
                  ? _("A lesson shows one step at a time, and students can hand in their answers.")
                  : _("A scenario shows its steps in the sandbox, with all panels."));
        if (Button("###one-language", view_.Say(_("English only", "the interface's language")),
                   {.is_on = state_.in_one_language}))
            state_.in_one_language = !state_.in_one_language;
        NewRow();
        Label(state_.in_one_language ? _("The copy omits the script's other languages.")
                                     : _("The copy keeps all of the script's languages."));
        Label(_("File"));
        submit_pressed_ |= Field("###script-path", state_.path);
    }

    // ---- The result ----

    [[nodiscard]] std::ptrdiff_t RightChoices() const {
        return std::ranges::count_if(form_.choices, [](const AuthoredChoice& choice) {
            return choice.is_correct && !choice.text.trimmed().empty();
        });
    }
    [[nodiscard]] bool SelectsAll() const { return form_.is_multi_select || RightChoices() > 1; }

    // Returns what the form still lacks; empty if it is complete.
    [[nodiscard]] MsgId WhyIncomplete() const {
        if (state_.tab == Tab::kCaption) {
            return Unless(form_.replaces_page || !form_.caption.trimmed().empty() ||
                              !form_.slide_title.trimmed().empty(),
                          _("Type the caption."));
        }
        if (state_.tab == Tab::kNote) {
            if (form_.note.trimmed().empty()) return _("Type the note.");
            return Unless(form_.note_targets.servers.empty() != form_.note_targets.entries.empty(),
                          _("Click either entries or servers."));
        }
        if (form_.question.trimmed().empty()) return _("Type the question.");
        const auto has_text = [](const AuthoredChoice& choice) {
            return !choice.text.trimmed().empty();
        };
        if (std::ranges::count_if(form_.choices, has_text) < 2)
            return _("Type at least two choices.");
        return Unless(RightChoices() > 0, _("Mark at least one choice as right."));
    }

    // REQUIRES: the form is complete.
    [[nodiscard]] std::vector<raft::sim::Command> Commands() const {
        using Verdict = raft::sim::Choice::Verdict;
        const Language language = view_.ui.language;
        if (state_.tab == Tab::kNote)
            return {raft::sim::Annotation{.targets = form_.note_targets,
                                          .text = form_.note.Result(language)}};
        std::vector<raft::sim::Command> commands;
        if (!form_.slide_title.trimmed().empty()) {
            const auto* const old_title = InStep<raft::sim::SlideTitle>();
            commands.emplace_back(raft::sim::SlideTitle{
                form_.slide_title.Result(language),
                old_title != nullptr && form_.replaces_page ? old_title->view : std::nullopt});
        }
        for (const AuthoredText& point : form_.points) {
            if (!point.trimmed().empty())
                commands.emplace_back(raft::sim::SlidePoint{point.Result(language)});
        }
        for (const AuthoredText& note : form_.speaker_notes) {
            if (!note.trimmed().empty())
                commands.emplace_back(raft::sim::SpeakerNote{note.Result(language)});
        }
        if (state_.tab == Tab::kCaption) {
            auto say = EditedCommand<raft::sim::Say>();
            say.text = form_.caption.Result(language);
            commands.emplace_back(std::move(say));
            return commands;
        }
        auto question = EditedCommand<raft::sim::Question>();
        question.text = form_.question.Result(language);
        question.is_multi_select = SelectsAll();
        commands.emplace_back(std::move(question));
        for (const AuthoredChoice& authored_choice : form_.choices) {
            if (authored_choice.text.trimmed().empty()) continue;
            raft::sim::Choice choice = authored_choice.original;
            choice.text = authored_choice.text.Result(language);
            // The form has no control for a partly right choice, so it stays one unless marked.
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

    // Returns the first such command of the page on screen, or null.
    template <class Struct>
    [[nodiscard]] const Struct* InStep() const {
        const auto found =
            std::ranges::find_if(state_.step_commands, &raft::sim::Command::Is<Struct>);
        return found == state_.step_commands.end() ? nullptr : found->template As<Struct>();
    }

    // Returns the command that the form replaces, so that the fields without a control are kept.
    // For a new page, returns the defaults.
    template <class Struct>
    [[nodiscard]] Struct EditedCommand() const {
        const Struct* const old_command = form_.replaces_page ? InStep<Struct>() : nullptr;
        return old_command != nullptr ? *old_command : Struct{};
    }

    // Returns whether the page on screen has what `tab` edits.
    [[nodiscard]] bool CanEdit(Tab tab) const {
        if (tab == Tab::kCaption) return InStep<raft::sim::Say>() != nullptr;
        const auto* const note = InStep<raft::sim::Annotation>();
        if (tab == Tab::kNote)
            return note != nullptr && note->kind == raft::sim::Annotation::Kind::kNote &&
                   !note->targets.message_filter;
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

    void FillFromStep(Tab tab) {
        const Language language = view_.ui.language;
        form_ = {.replaces_page = true};
        state_.tab = tab;
        state_.is_focus_pending = true;
        for (const raft::sim::Command& command : state_.step_commands) {
            if (const auto* point = command.As<raft::sim::SlidePoint>())
                form_.points.emplace_back().Set(point->text, language);
            if (const auto* note = command.As<raft::sim::SpeakerNote>())
                form_.speaker_notes.emplace_back().Set(note->text, language);
        }
        if (const auto* slide = InStep<raft::sim::SlideTitle>())
            form_.slide_title.Set(slide->text, language);
        if (const auto* say = InStep<raft::sim::Say>()) form_.caption.Set(say->text, language);
        if (const auto* note = InStep<raft::sim::Annotation>()) {
            form_.note.Set(note->text, language);
            form_.note_targets = {note->targets.servers, note->targets.entries};
        }
        const auto* const question = InStep<raft::sim::Question>();
        if (question == nullptr) return;
        form_.question.Set(question->text, language);
        form_.is_multi_select = question->is_multi_select;
        form_.choices.clear();
        for (const raft::sim::Command& command : state_.step_commands) {
            const auto* const choice = command.As<raft::sim::Choice>();
            if (choice == nullptr) continue;
            form_.choices.push_back(
                {{}, choice->verdict == raft::sim::Choice::Verdict::kRight, *choice});
            form_.choices.back().text.Set(choice->text, language);
        }
    }

    // Draws what the form lacks above `footer`, and the buttons in it.
    void DrawStepButtons(Rect footer) {
        using Kind = EditStep::Kind;
        const MsgId incomplete_reason = WhyIncomplete();
        ImguiCanvas canvas = WindowCanvas(view_);
        DrawEllipsized(
            canvas, {footer.max.x, footer.min.y - row_height_ / 4}, view_.Say(incomplete_reason),
            {theme_.text_muted, theme_.font_size.small, FontKind::kRegular, Align::kRight},
            footer.width());
        const auto submit = [&] {
            view_.PostIntent(
                EditStep{form_.replaces_page ? Kind::kReplace : Kind::kAdd, Commands()});
        };
        if (submit_pressed_ && incomplete_reason.empty()) submit();
        const std::optional<Tab> tab = EditingTab();
        std::vector<DialogButton> buttons;
        if (!state_.step_commands.empty()) {
            buttons = {{"###delete-step", _("Delete this step"),
                        [&] { view_.PostIntent(EditStep{Kind::kDelete}); }},
                       {"###edit-step", _("Edit this step"), [&] { FillFromStep(*tab); },
                        tab && !form_.replaces_page}};
        }
        buttons.push_back({"###add-step", form_.replaces_page ? _("Replace") : _("Add here"),
                           submit, incomplete_reason.empty()});
        DrawDialogButtons(view_, footer, buttons);
    }

    void DrawShareButtons(Rect footer) {
        const std::string path(raft::Trim(state_.path.data()));
        const bool is_renamed =
            state_.title.trimmed() != state_.title.original.In(view_.ui.language);
        const std::string title = is_renamed ? state_.title.trimmed() : "";
        const auto only_language =
            state_.in_one_language ? std::optional(view_.ui.language) : std::nullopt;
        const auto share = [&](const std::string& to) {
            view_.PostIntent(ShareScript{to, title, state_.as_lesson, only_language});
        };
        if (submit_pressed_ && !path.empty()) share(path);
        DrawDialogButtons(view_, footer,
                          {{"###copy-link", _("Copy link"), [&] { share(""); }},
                           {"###save", _("Save"), [&] { share(path); }, !path.empty()}});
    }

    const View& view_;
    const Theme& theme_ = view_.theme;
    AuthoringState& state_ = view_.ViewState<AuthoringState>();
    AuthoringForm& form_ = view_.SessionViewState<AuthoringForm>();
    const Rect area_;
    const float row_height_ = 28 * theme_.scale;  // The height of a button or a field.
    Vec2 cursor_{};                               // Where the next control goes.
    bool submit_pressed_ = false;  // Enter was pressed in a field that submits the form.
};

}  // namespace

void OpenAuthoringDialog(const View& view) {
    AuthoringState& state = view.ViewState<AuthoringState>();
    AuthoringForm& form = view.SessionViewState<AuthoringForm>();
    if (form.replaces_page) form = {};  // It may be about another page.
    if (state.tab == AuthoringState::Tab::kSave) state.tab = AuthoringState::Tab::kCaption;
    const Target& selected = view.ui.selected_target;
    form.note_targets = {};
    if (selected.kind == TargetKind::kEntry) {
        form.note_targets.entries = {{NodeAt(selected.id), selected.secondary_id}};
        state.tab = AuthoringState::Tab::kNote;
    }
    state.is_focus_pending = true;
    state.step_commands = view.app_state.step_commands();
    state.title.Set(view.app_state.title, view.ui.language);
    SetFieldText(state.path, view.app_state.default_save_path(".raft"));
    // From the overview of a lecture, the dialog is opened to reword the slide.
    if (view.ui.IsOpen(Dialog::kEditSlides)) {
        state.tab = AuthoringState::Tab::kCaption;
        AuthoringDialog(view, {}).EditStepOnScreen();
    }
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
    AuthoringDialog(view, BeginTitledDialog(view, "###authoring",
                                            view.Say(view.ui.IsOpen(Dialog::kEditSlides)
                                                         ? _("Reword the slide")
                                                         : _("Add a caption, note or question")),
                                            Vec2{528, 500} * view.theme.scale,
                                            {.alignment = {logs_are_left ? 1.0F : 0.0F, 0.5F}}))
        .Draw();
    EndDialog();
}

}  // namespace render::views
