// Forms: a dialog or a screen describes its content once, in immediate mode. The description is
// drawn with Dear ImGui, or written as HTML in the web app.
//
// Buttons, choices, pictures and fields of a given width follow each other on a line, which wraps.
// Everything else takes a line of its own. Widths are in unscaled pixels unless stated otherwise.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "render/state/view.h"

namespace render::views {

// A text of a form. A string is shown as it is; the others are translated.
//
// A control is identified by the English text of its label, unless its style has an `id`. It needs
// one if its label changes while it has the focus. Controls with equal labels are numbered.
struct FormText : raft::LocalizedText {
    FormText() = default;
    // NOLINTBEGIN(google-explicit-constructor)
    FormText(const MsgId& text);
    FormText(const raft::LocalizedText& text);
    FormText(std::string text);
    FormText(const char* text);
    // NOLINTEND(google-explicit-constructor)
};

// The meaning of a text's color.
enum class Ink : std::uint8_t { kText, kMuted, kAccent, kGood, kBad };

// A dialog has its title already, and so uses `kMinor`.
enum class HeadingLevel : std::uint8_t { kTitle, kMajor, kMinor };

struct ParagraphStyle {
    Ink ink = Ink::kText;
    bool is_strong = false;
    bool is_small = false;
    bool is_code = false;
    bool is_announced = false;  // A screen reader says it when it appears.
    // Unless 0, the text stays on the line, beside controls. See `FieldStyle::width`.
    float width = 0;
};

struct TableCell {
    FormText text{};
    std::string detail{};         // A smaller second line.
    std::optional<Color> fill{};  // The color of a term.
};

struct FormPicture {
    Vec2 size{};             // In pixels.
    FormText description{};  // For a screen reader.
    // It must draw only on the canvas that it gets, and is not called while it is out of sight.
    std::function<void(Canvas&, const Rect&)> draw{};
    bool is_button = false;  // The description is then its visible label.
    // It changes only with its description, its size and the theme, so its SVG is written once.
    bool is_constant = false;
};

struct FormButtonStyle {
    bool is_primary = false;
    bool is_link = false;  // It has no frame.
    bool is_enabled = true;
    std::optional<bool> is_on{};  // Set if it stays pressed, as a tab does.
    float share = 0;              // Unless 0, it is large, and has this fraction of the line.
    FormText tooltip{};
    std::string id{};
};

// A radio button, a check box or a switch. The radio buttons between two groups, headings or rows
// exclude each other.
enum class ChoiceKind : std::uint8_t { kOneOf, kManyOf, kOnOff };

struct ChoiceLook {
    FormText note{};  // Below the label. The choice then takes a line of its own.
    bool is_enabled = true;
    bool has_own_line = false;
    float free_width = 0;    // Of such a line, for a link that follows. In unscaled pixels.
    bool is_answer = false;  // It is large, and has a frame.
    FormText tag{};          // At the right end of an answer.
    Ink ink = Ink::kMuted;   // Of the tag and, unless it is muted, of the frame.
    std::string id{};
};

struct SliderMove {
    std::size_t step = 0;
    bool is_final = true;  // False while the knob is held.
};

struct FieldStyle {
    // 0: the field has a labeled line of its own. Otherwise it stays on the line, and only a screen
    // reader gets its label. A negative width leaves that much of the line free.
    float width = 0;
    FormText hint{};  // Shown while it is empty.
    bool is_code = false;
    bool is_search = false;  // Escape clears it.
    bool has_error = false;
    bool takes_focus = false;  // In this frame.
    bool is_draft = false;     // With the focus, it gets a cursor at its end, and is not selected.
    std::string id{};          // A new id makes the field reload its text, even while it is edited.
};

struct FieldState {
    bool is_edited = false;  // In this frame.
    bool has_focus = false;  // Always false in HTML.
};

// A row of a list.
struct FormRow {
    FormText title{};
    FormText text{};  // Below the title.
    FormText link{};  // Below the text: what the row opens, if its title does not say.
    FormText tag{};   // At the right end.
    std::optional<Icon> icon{};
    Ink ink = Ink::kAccent;    // Of the tag.
    bool is_current = false;   // It stands for what is open.
    bool is_compact = false;   // For a long list of sentences.
    bool is_replaced = false;  // The title is struck out, and `text` takes its place.
    bool is_button = true;
    std::optional<bool> is_expanded{};  // Set if it shows and hides what follows it.
    std::string id{};
};

// Each control returns what the user has done to it since the last frame. In the web app, a page
// that is drawn is described twice in a frame, the second time for screen readers. A description
// must therefore handle no keys, and do nothing that does not follow from a control.
class Form {
  public:
    Form(const Form&) = delete;
    Form& operator=(const Form&) = delete;

    const View& view;

    // ---- Content ----

    // `tag` is at the right end.
    virtual void Heading(const FormText& text, HeadingLevel level = HeadingLevel::kMinor,
                         const FormText& tag = {}) = 0;
    // Does nothing if `text` is empty and has no width.
    virtual void Paragraph(const FormText& text, const ParagraphStyle& style = {}) = 0;
    void Note(const FormText& text) { Paragraph(text, {.ink = Ink::kMuted, .is_small = true}); }
    // The first cell of a row is its heading. `headings` is empty, or has a text for each column.
    virtual void Table(const std::vector<FormText>& headings,
                       const std::vector<std::vector<TableCell>>& rows) = 0;
    // Shows a bar, which is indeterminate if `fraction` is nullopt.
    virtual void Progress(std::optional<float> fraction) = 0;
    // Returns whether it was pressed.
    virtual bool Picture(const FormPicture& picture) = 0;
    // Reserves `height` pixels, in which the caller may use Dear ImGui. Returns nullopt in HTML.
    virtual std::optional<Rect> DrawnArea(float height) = 0;

    // ---- Controls ----

    virtual bool Button(const FormText& label, const FormButtonStyle& style = {}) = 0;
    // A dialog's buttons, at the right; the last is the main one. A question needs one with the id
    // `kCancelId`, which Escape presses in HTML.
    virtual void Actions(const std::vector<DialogButton>& buttons) = 0;
    // Returns whether it was operated.
    virtual bool Choice(ChoiceKind kind, const FormText& label, bool is_chosen,
                        const ChoiceLook& look = {}) = 0;
    template <class Value>
    void OneOf(const FormText& label, Value& field, const Value& value) {
        if (Choice(ChoiceKind::kOneOf, label, field == value)) field = value;
    }
    void Switch(const FormText& label, bool& is_on, const ChoiceLook& look = {}) {
        if (Choice(ChoiceKind::kOnOff, label, is_on, look)) is_on = !is_on;
    }
    // A labeled slider for the steps from 0 to `last_step`, which shows `value` as its text.
    virtual std::optional<SliderMove> Slider(const FormText& label, std::size_t step,
                                             std::size_t last_step, const FormText& value) = 0;
    // Edits one line of text. It refuses an edit that lengthens the text beyond `kFieldBytesMax`.
    virtual FieldState Field(const FormText& label, std::string& text,
                             const FieldStyle& style = {}) = 0;
    // Shows `text` as code, with a button that copies it.
    void Copyable(const FormText& label, const std::string& text);
    // Returns whether it was pressed.
    virtual bool Row(const FormRow& row) = 0;
    // Returns whether Enter was pressed, but not on a button or a choice. Call it after those.
    virtual bool Entered() = 0;

    // ---- Structure ----

    virtual void NewLine() = 0;
    // Gives what follows a label, up to the next group, heading, fold, part or footer, or up to
    // `EndGroup`. A slider and a field with a line of its own end the group too.
    virtual void Group(const FormText& label) = 0;
    virtual void EndGroup() = 0;
    // A row that shows and hides what follows it, and remembers which. If it returns true, describe
    // the content, and call `EndFold`.
    [[nodiscard]] bool BeginFold(FormRow row);
    void EndFold() { Indent(-1); }
    // Indents what follows by one more level, or with -1 by one less.
    virtual void Indent(int levels) = 0;
    // Divides the form into parts side by side, and begins the first. Parts of width 0 share what
    // the others leave. In a narrow form, they are below each other. With `scrolls`, they fill the
    // rest of the form's height, and each has its own scroll bar. Splits may be nested.
    virtual void Split(const std::vector<float>& widths, bool scrolls = false) = 0;
    virtual void NextPart() = 0;
    virtual void EndSplit() = 0;
    // What follows stays at the bottom while the rest scrolls. REQUIRES: no split or fold is open.
    virtual void Footer() = 0;
    // Scrolls to what follows. Call it in one frame only.
    virtual void ScrollHere() = 0;

    // The width of a line, and the height down to the end of the form or its part, in pixels. In
    // HTML, both are estimates.
    [[nodiscard]] virtual Vec2 room() const = 0;
    // Whether `Split` would now put the parts below each other.
    [[nodiscard]] bool is_narrow() const { return room().x < kSplitWidthMin * view.theme.scale; }
    // Whether the form was not shown in the previous frame. False in a second description.
    [[nodiscard]] bool is_new() const { return is_new_; }

    static constexpr std::size_t kFieldBytesMax = 4000;
    static constexpr const char* kCancelId = "###cancel";

  protected:
    // Returns whether a field may change from `before` to `after`. If not, a toast says why.
    [[nodiscard]] bool AcceptsEdit(std::string_view before, std::string_view after) const;
    Form(const View& parent_view, bool is_new) : view(parent_view), is_new_(is_new) {}
    ~Form() = default;

    [[nodiscard]] std::string Say(const FormText& text) const {
        return text.In(view.ui.settings.language);
    }
    // Returns what identifies a control within the form.
    [[nodiscard]] std::string KeyOf(const FormText& label, const std::string& id = {});
    // Returns the width in pixels of each part of a split that is not narrow.
    [[nodiscard]] std::vector<float> PartWidths(std::vector<float> widths) const;

  private:
    static constexpr float kSplitWidthMin = 580;

    const bool is_new_;
    ImGuiStorage key_counts_{};
};

using DescribeForm = std::function<void(Form&)>;

struct FormDialog {
    const char* id = "";  // Of its window, such as "###settings".
    FormText title{};
    float width = 528;
    float height = 0;  // Of the content; 0 for as much as that needs.
    DialogStyle style{};
};

// Shows the top dialog. Unless it is a question, it closes itself when the user asks for that.
void ShowDialog(const View& view, const FormDialog& dialog, const DescribeForm& describe);

struct ScreenForm {
    const char* id = "";  // A word, which is also its class in app/web/page.css.
    Rect area{};          // In the current window. HTML has its own layout.
    float width_max = 0;  // Unless 0, the lines are centered, and no wider.
};

// Shows a screen, or a part of one.
void ShowForm(const View& view, const ScreenForm& screen, const DescribeForm& describe);

}  // namespace render::views
