// Draws a form. Dear ImGui supplies the scrolling, the text fields and the hit testing. The form
// places its own lines, because ImGui's layout neither wraps a line of controls nor breaks Chinese
// text, and its tables need a second frame to find their widths.
#include <algorithm>
#include <cmath>
#include <map>
#include <numeric>
#include <utility>

#include "imgui_internal.h"
#include "imgui_stdlib.h"
#include "raft/base/text.h"
#include "render/state/form_output.h"

namespace render::views {

namespace {

// In unscaled pixels.
constexpr float kFormControlHeight = 28;
constexpr float kFormLabelWidth = 136;
constexpr float kFormLabelBesideMin = 420;  // A narrower form has its labels above the controls.
constexpr float kFormLinePitch = 1.12F;     // In line heights.

// The heights of a form's parts in the previous frame, in pixels.
struct FormHeights {
    float body = 0;
    float footer = 0;

    bool operator==(const FormHeights&) const = default;
};

FormHeights& HeightsOfForm(const View& view, const char* id) {
    return view.ViewState<std::map<std::string, FormHeights>>()[id];
}

// Since ImGui 1.92.7, Enter deactivates a field that is to stay active, and queues its
// reactivation. That takes the keyboard back from a field to which Enter has moved the focus.
// REQUIRES: the last item is a text field.
void ReactivateFieldAtOnce() {
#if IMGUI_VERSION_NUM >= 19270
    ImGuiID& queued_id = ImGui::GetCurrentContext()->InputTextReactivateId;
    if (queued_id != ImGui::GetItemID()) return;
    ImGui::SetActiveID(queued_id, ImGui::GetCurrentWindow());
    queued_id = 0;
#endif
}

class DrawnForm final : public Form {
  public:
    // The lines are between `left` and `right`. The scroll bar is at the right edge of `area`.
    DrawnForm(const View& parent_view, const char* id, bool is_new, const Rect& area, float left,
              float right, Color fill)
        : Form(parent_view, is_new),
          heights_(HeightsOfForm(parent_view, id)),
          fill_(fill),
          body_{area.min, area.max - Vec2{0, std::min(heights_.footer, area.height() * 0.6F)}},
          footer_{{area.min.x, body_.max.y}, area.max} {
        BeginRegion("###body", body_, left, right);
    }

    // Draws all of it, and remembers its heights.
    void Draw(const DescribeForm& describe) {
        describe(*this);
        (has_footer_ ? new_heights_.footer : new_heights_.body) = EndRegion();
        if (std::exchange(heights_, new_heights_) != new_heights_)
            view.ui.needs_another_frame = true;
    }

    // ---- Content ----

    void Heading(const FormText& text, HeadingLevel level, const FormText& tag) override {
        EndGroup();
        const FontSizes& sizes = theme_.font_size;
        const TextStyle style{theme_.text,
                              level == HeadingLevel::kTitle   ? sizes.title * 1.7F
                              : level == HeadingLevel::kMajor ? sizes.title
                                                              : sizes.body,
                              FontKind::kSemiBold};
        if (flow_.cursor.y > flow_.top) flow_.cursor.y += theme_.spacing.tight;
        const float tag_width = DrawTag(Say(tag), Ink::kMuted, flow_.right,
                                        flow_.cursor.y + style.size * kFormLinePitch / 2);
        const Lines lines = Wrap(Say(text), style, room().x - tag_width);
        DrawLines(lines, Block(lines.height, theme_.spacing.tight).min);
    }

    void Paragraph(const FormText& text, const ParagraphStyle& look) override {
        const bool is_inline = look.width != 0;
        if (text.empty() && !is_inline) return;
        if (!is_inline) NewLine();
        const TextStyle style{ColorOf(look.ink),
                              look.is_small ? theme_.font_size.small : theme_.font_size.body,
                              look.is_code     ? FontKind::kMono
                              : look.is_strong ? FontKind::kSemiBold
                                               : FontKind::kRegular};
        const float width = InlineWidth(look.width);
        const Lines lines = Wrap(Say(text), style, width);
        const Rect box = is_inline ? Place({width, std::max(lines.height, control_height_)})
                                   : Block(lines.height, theme_.spacing.small);
        DrawLines(lines, {box.min.x, box.center().y - lines.height / 2});
    }

    void Table(const std::vector<FormText>& headings,
               const std::vector<std::vector<TableCell>>& rows) override {
        NewLine();
        std::vector<TableCell> heading_row(headings.size());
        for (std::size_t i = 0; i < headings.size(); ++i) heading_row[i].text = headings[i];
        const std::vector<float> widths = ColumnWidths(heading_row, rows);
        if (!headings.empty()) DrawTableRow(heading_row, widths, /*is_heading=*/true);
        for (const std::vector<TableCell>& row : rows) DrawTableRow(row, widths, false);
        flow_.cursor.y += theme_.spacing.medium;
    }

    void Progress(std::optional<float> fraction) override {
        DrawProgress(view, Block(6 * theme_.scale, theme_.spacing.small), fraction);
    }

    bool Picture(const FormPicture& picture) override {
        const Lines label =
            Wrap(picture.is_button ? Say(picture.description) : "", label_style_, picture.size.x);
        const Rect box = Place(picture.size + Vec2{0, label.height + 2 * theme_.spacing.hairline});
        const bool pressed = picture.is_button && Press(KeyOf(picture.description), box);
        ImguiCanvas canvas = WindowCanvas(view);
        if (IsInSight(box) && picture.size.x >= 1 && picture.size.y >= 1)
            picture.draw(canvas, {box.min, box.min + picture.size});
        DrawLines(label, {box.min.x, box.max.y - label.height});
        return pressed;
    }

    std::optional<Rect> DrawnArea(float height) override { return Block(height, 0); }

    // ---- Controls ----

    bool Button(const FormText& label, const FormButtonStyle& look) override {
        const bool is_large = look.share > 0;
        TextStyle style{look.is_primary && look.is_enabled   ? theme_.text_on_accent
                        : look.is_link || look.is_on == true ? theme_.accent
                                                             : theme_.text,
                        is_large ? theme_.font_size.large : theme_.font_size.small,
                        FontKind::kSemiBold, Align::kCenter};
        if (!look.is_enabled) style.color = theme_.text_muted.WithAlpha(0.45F);
        ImguiCanvas canvas = WindowCanvas(view);
        const std::string text = Say(label);
        const float text_width = canvas.MeasureText(text, style).x;
        const float padding = look.is_link ? theme_.spacing.small : 2.5F * theme_.spacing.small;
        const Rect box = Place(
            is_large ? Vec2{(room().x + gap_) * look.share - gap_, 1.6F * control_height_}
                     : Vec2{std::max(text_width + padding, control_height_), control_height_});
        const bool pressed = TextButton(view, ("###" + KeyOf(label, look.id)).c_str(), "", box,
                                        {.primary = look.is_primary && look.is_enabled,
                                         .is_on = look.is_on == true,
                                         .borderless = look.is_link,
                                         .enabled = look.is_enabled});
        NameAction(text);
        if (!look.tooltip.empty()) TooltipForLastItem(view, Say(look.tooltip).c_str());
        style.size *= Clamp((box.width() - theme_.spacing.tight) / text_width, 0.5F, 1.0F);
        if (view.shows_controls) canvas.Text(box.center(), text, style);
        return Noted(pressed);
    }

    void Actions(const std::vector<DialogButton>& buttons) override {
        EndGroup();
        Rect box = Block(DialogButtonsHeight(theme_) - theme_.spacing.small, 0);
        DrawDialogButtons(view, box, buttons);
    }

    bool Choice(ChoiceKind kind, const FormText& label, bool is_chosen,
                const ChoiceLook& look) override {
        const bool has_own_line = look.has_own_line || !look.note.empty();
        if (has_own_line) NewLine();
        const float padding = look.is_answer ? theme_.spacing.medium : 0;
        const float mark_width = (kind == ChoiceKind::kOnOff ? 28.0F : 16.0F) * theme_.scale;
        const float indent = padding + mark_width + 0.75F * theme_.spacing.small;
        const float margin = look.is_answer ? 52 * theme_.scale : theme_.spacing.tight;
        const float line_width = room().x - look.free_width * theme_.scale;
        const float text_room = line_width - indent - margin;
        const Color color = look.is_enabled || look.is_answer ? theme_.text : theme_.text_muted;
        const Lines text = Wrap(Say(label), {color, theme_.font_size.body}, text_room);
        const Lines note = Wrap(Say(look.note), note_style_, text_room);
        const float line_height = theme_.font_size.body * kFormLinePitch;
        const float inset = (control_height_ * (look.is_answer ? 1.35F : 1) - line_height) / 2;
        const float width =
            std::max(indent + text.width + margin, look.is_answer ? 5 * control_height_ : 0);
        const Rect box =
            Place({has_own_line ? line_width : width, text.height + note.height + 2 * inset},
                  look.is_answer ? gap_ : 0);
        ImguiCanvas canvas = WindowCanvas(view);
        if (look.is_answer) {
            const Color plain_frame = is_chosen ? theme_.accent : theme_.border;
            canvas.FillRect(box, theme_.corner_radius,
                            is_chosen ? theme_.accent_soft : theme_.button_fill);
            canvas.StrokeRect(
                box, theme_.corner_radius,
                {look.ink == Ink::kMuted ? plain_frame : ColorOf(look.ink), theme_.normal_stroke});
        }
        const std::string key = KeyOf(label, look.id);
        const bool pressed = look.is_enabled && Press(key, box, /*highlights=*/!look.is_answer);
        if (look.is_enabled) NameAction(is_chosen ? "on" : Say(label));
        const Vec2 mark{box.min.x + padding + mark_width / 2, box.min.y + inset + line_height / 2};
        (kind == ChoiceKind::kOneOf    ? DrawRadioButton
         : kind == ChoiceKind::kManyOf ? DrawCheckBox
                                       : DrawSwitch)(canvas, theme_, mark, is_chosen);
        DrawLines(text, box.min + Vec2{indent, inset});
        DrawLines(note, box.min + Vec2{indent, inset + text.height});
        DrawTag(Say(look.tag), look.ink, box.max.x - padding, mark.y);
        return pressed;
    }

    std::optional<SliderMove> Slider(const FormText& label, std::size_t step, std::size_t last_step,
                                     const FormText& value) override {
        Group(label);
        const bool is_beside = flow_.group_indent > 0;
        Rect track = Block(control_height_ * (is_beside ? 1 : 0.7F), theme_.spacing.hairline);
        DrawTag(Say(value), Ink::kText, track.max.x,
                is_beside ? track.center().y : track.min.y - theme_.font_size.small * 0.7F);
        if (is_beside) track.max.x -= 96 * theme_.scale;
        const auto last = static_cast<float>(std::max<std::size_t>(last_step, 1));
        const std::optional<float> fraction = render::Slider(
            view, ("###" + KeyOf(label)).c_str(), track, static_cast<float>(step) / last, 1 / last);
        EndGroup();
        if (ImGui::IsItemDeactivated()) return SliderMove{step};
        if (!Noted(fraction.has_value())) return std::nullopt;
        return SliderMove{
            std::min(static_cast<std::size_t>(std::lround(*fraction * last)), last_step),
            !ImGui::IsItemActive()};
    }

    FieldState Field(const FormText& label, std::string& text, const FieldStyle& look) override {
        if (look.width == 0) Group(label);
        const Rect box =
            Place({InlineWidth(look.width), control_height_ * (look.is_search ? 1.25F : 1)});
        const float size = theme_.font_size.body;
        const FontScope font(view, look.is_code ? FontKind::kMono : FontKind::kRegular, size);
        ImguiCanvas canvas = WindowCanvas(view);
        const std::string hint =
            Ellipsize(canvas, Say(look.hint), {{}, size}, box.width() - theme_.spacing.medium);
        PositionNextField(box, size, 0.75F * theme_.spacing.small);
        ImGui::PushStyleColor(ImGuiCol_FrameBg,
                              ToImguiVec4(look.has_error ? theme_.alarm_soft : theme_.card_fill));
        if (look.takes_focus) ImGui::SetKeyboardFocusHere();
        const std::string old_text = text;
        ImGui::GetIO().ConfigInputTextEnterKeepActive = true;
        const bool is_edited =
            ImGui::InputTextWithHint(("###" + KeyOf(label, look.id)).c_str(), hint.c_str(), &text,
                                     look.is_search ? ImGuiInputTextFlags_EscapeClearsAll : 0);
        ImGui::GetIO().ConfigInputTextEnterKeepActive = false;
        ReactivateFieldAtOnce();
        const bool is_refused = Noted(is_edited) && !AcceptsEdit(old_text, text);
        if (is_refused) text = old_text;
        if (ImGuiInputTextState* const input = ImGui::GetInputTextState(ImGui::GetItemID())) {
            if (is_refused ||
                (look.is_draft && ImGui::IsItemActivated() && !ImGui::IsAnyMouseDown()))
                input->ReloadUserBufAndMoveToEnd();
            // Enter selects the whole text, which the next key would then replace.
            if (!ImGui::IsItemActivated() &&
                (ImGui::IsKeyPressed(ImGuiKey_Enter) || ImGui::IsKeyPressed(ImGuiKey_KeypadEnter)))
                input->ClearSelection();
            // ImGui does not select a proposed text in a field that already has the focus.
            if (look.takes_focus && !look.is_draft) input->SelectAll();
        }
        ImGui::PopStyleColor();
        ImGui::PopStyleVar();
        if (look.has_error)
            canvas.StrokeRect(box, theme_.corner_radius, {theme_.alarm, 2 * theme_.scale});
        if (look.width == 0) EndGroup();
        return {is_edited, ImGui::IsItemActive()};
    }

    bool Row(const FormRow& row) override {
        NewLine();
        const float size = row.is_compact ? theme_.font_size.small : theme_.font_size.body;
        const float padding = !row.is_compact          ? theme_.spacing.small
                              : view.ui.is_touch_input ? 3 * theme_.spacing.hairline
                                                       : theme_.spacing.hairline;
        const float indent = (row.is_compact ? 20.0F : 26.0F) * theme_.scale;
        const float width = room().x - indent - theme_.spacing.tight;
        const std::string tag = Say(row.tag);
        const Color plain_color = row.is_current ? theme_.accent : theme_.text;
        const Lines title = Wrap(Say(row.title),
                                 {row.is_replaced ? theme_.alarm : plain_color, size,
                                  row.is_compact ? FontKind::kRegular : FontKind::kSemiBold},
                                 width - TagWidth(tag));
        TextStyle text_style = note_style_;
        if (!row.link.empty()) text_style.color = theme_.text;
        if (row.is_replaced) text_style = {theme_.alarm, size, FontKind::kSemiBold};
        const Lines text = Wrap(Say(row.text), text_style, width);
        const Lines link = Wrap(Say(row.link), {theme_.accent, theme_.font_size.small}, width);
        const Rect box = Block(title.height + text.height + link.height + 2 * padding, 0);
        const std::string key = row.is_button ? KeyOf(row.title, row.id) : "";
        const bool pressed = row.is_button && Press(key, box);
        if (row.is_button) NameAction(row.is_expanded == true ? "on" : Say(row.title));
        if (row.is_button && row.is_expanded) RevealOpenedFold(row, key, box, pressed);
        ImguiCanvas canvas = WindowCanvas(view);
        if (!row.is_compact)
            canvas.Line(box.min, {box.max.x, box.min.y}, {theme_.border, theme_.thin_stroke});
        const Vec2 corner = box.min + Vec2{indent, padding};
        const float y = corner.y + size * kFormLinePitch / 2;
        std::optional<Icon> icon = row.icon;
        if (row.is_expanded) icon = *row.is_expanded ? Icon::kCaretDown : Icon::kCaretRight;
        const Ink icon_ink = icon == Icon::kCheck                      ? Ink::kGood
                             : icon == Icon::kCross                    ? Ink::kBad
                             : row.is_compact && icon != Icon::kCircle ? Ink::kAccent
                                                                       : Ink::kMuted;
        if (icon)
            DrawIcon(canvas, *icon, {box.min.x + indent / 2, y}, size * 0.75F, ColorOf(icon_ink));
        DrawTag(tag, row.ink, box.max.x - theme_.spacing.tight, y);
        DrawLines(title, corner, row.is_replaced);
        DrawLines(text, corner + Vec2{0, title.height});
        DrawLines(link, corner + Vec2{0, title.height + text.height});
        return pressed;
    }

    // The key that has opened the form is not meant for it.
    bool Entered() override { return !is_new() && HasKeys() && EnterPressed(); }

    // ---- Structure ----

    void NewLine() override {
        flow_.cursor = {flow_.left, std::max(flow_.cursor.y, flow_.line_bottom)};
    }

    void Group(const FormText& label) override {
        EndGroup();
        flow_.is_in_group = true;
        if (label.empty()) return;
        const Lines lines = Wrap(Say(label), label_style_, room().x);
        const float label_width = kFormLabelWidth * theme_.scale;
        if (room().x < kFormLabelBesideMin * theme_.scale || lines.width + gap_ > label_width)
            return DrawLines(lines, Block(lines.height, theme_.spacing.hairline).min);
        DrawLines(lines, flow_.cursor + Vec2{0, (control_height_ - lines.height) / 2});
        flow_.cursor.x = flow_.left += flow_.group_indent = label_width;
    }

    void EndGroup() override {
        flow_.left -= std::exchange(flow_.group_indent, 0);
        NewLine();
        if (std::exchange(flow_.is_in_group, false)) flow_.cursor.y += theme_.spacing.tight;
    }

    void Indent(int levels) override {
        flow_.left += static_cast<float>(levels) * theme_.spacing.large;
        EndGroup();
    }

    void Split(const std::vector<float>& widths, bool scrolls) override {
        EndGroup();
        splits_.push_back({flow_, widths.size(),
                           is_narrow() ? std::vector<float>() : PartWidths(widths), scrolls});
        BeginPart();
    }

    void NextPart() override {
        EndPart();
        splits_.back().index += 1;
        BeginPart();
    }

    void EndSplit() override {
        EndPart();
        flow_ = splits_.back().outer_flow;
        flow_.cursor.y = splits_.back().bottom;
        splits_.pop_back();
    }

    void Footer() override {
        EndGroup();
        const Flow body_flow = flow_;
        new_heights_.body = EndRegion();
        has_footer_ = true;
        BeginRegion("###footer", footer_, body_flow.left, body_flow.right);
    }

    void ScrollHere() override {
        NewLine();
        Scroll(flow_.cursor.y, 0.3F);
    }

    [[nodiscard]] Vec2 room() const override {
        return {std::max(flow_.right - flow_.left, control_height_),
                flow_.end - std::max(flow_.cursor.y, flow_.line_bottom) - 2 * gap_};
    }

  private:
    // Where the next item goes, in the window's pixels.
    struct Flow {
        float left = 0;
        float right = 0;
        float top = 0;  // Of the content, which moves as it scrolls.
        float end = 0;  // Where the content would have to end in order not to scroll.
        Vec2 cursor{};
        float line_bottom = 0;
        float group_indent = 0;  // The part of `left` that a label beside its controls takes.
        bool is_in_group = false;
    };

    struct OpenSplit {
        Flow outer_flow{};
        std::size_t count = 0;
        std::vector<float> widths{};  // Empty if the parts are below each other.
        bool scrolls = false;
        std::size_t index = 0;
        float bottom = outer_flow.cursor.y;  // Of the parts so far.
    };

    // A wrapped text.
    struct Lines {
        std::vector<std::string> texts{};
        TextStyle style{};
        float width = 0;
        float height = 0;
    };

    // ---- Scrolling regions and parts ----

    void BeginRegion(const std::string& id, Rect area, float left, float right) {
        // Dear ImGui takes a size of 0 to mean all the room.
        area.max = {std::max(area.max.x, area.min.x + 1), std::max(area.max.y, area.min.y + 1)};
        BeginPanel(id.c_str(), area, fill_, /*scrolls=*/true);
        view.ui.keyboard_focus.BeginForm();
        const float top = ImGui::GetCursorScreenPos().y + theme_.spacing.small;
        flow_ = {left, right, top, top + area.height() - theme_.spacing.small, {left, top}, top};
        // The keyboard focus has taken these keys if there is a control to go to.
        const int direction = int{ImGui::IsKeyPressed(ImGuiKey_DownArrow)} -
                              int{ImGui::IsKeyPressed(ImGuiKey_UpArrow)};
        if (direction != 0 && HasKeys() && !ImGui::GetIO().WantTextInput)
            ImGui::SetScrollY(ImGui::GetScrollY() +
                              static_cast<float>(direction) * area.height() / 5);
    }

    // Returns the height of the region's content.
    float EndRegion() {
        NewLine();
        const float height = std::ceil(flow_.cursor.y - flow_.top + theme_.spacing.small - 0.01F);
        ImGui::SetCursorPos({0, height - 1});
        ImGui::Dummy({0, 0});
        view.ui.keyboard_focus.EndForm();
        EndPanel();
        return height + 1;
    }

    void BeginPart() {
        const OpenSplit& split = splits_.back();
        const Flow& outer = split.outer_flow;
        Rect part{outer.cursor, {outer.right, outer.end - 2}};
        if (split.widths.empty()) {
            const float height = part.height() / static_cast<float>(split.count);
            part.min.y = split.bottom;
            part.max.y = part.min.y + height;
        } else {
            for (std::size_t i = 0; i < split.index; ++i)
                part.min.x += split.widths.at(i) + theme_.spacing.large;
            part.max.x = part.min.x + split.widths.at(split.index);
        }
        flow_ = {part.min.x, part.max.x, part.min.y, outer.end, part.min, part.min.y};
        if (!split.scrolls) return;
        // The scroll bar is in the gap.
        BeginRegion("###part" + std::to_string(split.index),
                    {part.min - Vec2{theme_.spacing.hairline, 0},
                     part.max + Vec2{theme_.spacing.medium, 0}},
                    part.min.x, part.max.x);
    }

    void EndPart() {
        EndGroup();
        OpenSplit& split = splits_.back();
        float bottom = flow_.cursor.y;
        if (split.scrolls) {
            bottom = ImGui::GetWindowPos().y + ImGui::GetWindowHeight();
            EndRegion();
        }
        split.bottom = std::max(split.bottom, bottom);
    }

    // Scrolls until `y` is at `fraction` of the region's height.
    void Scroll(float y, float fraction) const {
        ImGui::SetScrollFromPosY(y - ImGui::GetWindowPos().y, fraction);
        view.ui.needs_another_frame = true;
    }

    // A fold that opens near the bottom would show nothing of its content. The form can scroll far
    // enough only in the frame after the press, when it has that content.
    void RevealOpenedFold(const FormRow& row, const std::string& key, const Rect& box,
                          bool is_pressed) const {
        struct OpenedFold {
            std::string key{};
        };
        std::string& opened_key = view.ViewState<OpenedFold>().key;
        if (is_pressed && row.is_expanded == false) opened_key = key;
        if (row.is_expanded == false || opened_key != key) return;
        opened_key.clear();
        // A compact one opens a list of choices, all of which must be seen.
        const float lowest_y =
            row.is_compact ? body_.center().y : (body_.center().y + flow_.end) / 2;
        if (box.max.y > lowest_y) Scroll(box.min.y, 0.4F);
    }

    // Returns whether no dialog covers the form.
    [[nodiscard]] bool HasKeys() const {
        const bool is_dialog =
            std::string_view(ImGui::GetCurrentWindow()->RootWindow->Name) != "###screen";
        return is_dialog ||
               (view.ui.dialogs.empty() && !ImGui::IsPopupOpen(nullptr, ImGuiPopupFlags_AnyPopup));
    }

    // ---- Lines ----

    // Puts an item on the current line, or else on the next.
    Rect Place(Vec2 size, float gap_below = -1) {
        size.x = std::min(size.x, room().x);
        if (flow_.cursor.x + size.x > flow_.right + 0.5F) NewLine();
        const Vec2 corner{std::round(flow_.cursor.x), std::round(flow_.cursor.y)};
        flow_.cursor.x += size.x + gap_;
        flow_.line_bottom = std::max(flow_.line_bottom,
                                     flow_.cursor.y + size.y + (gap_below < 0 ? gap_ : gap_below));
        return {corner, corner + size};
    }

    Rect Block(float height, float gap_below) {
        NewLine();
        const Rect box = Place({room().x, height}, gap_below);
        NewLine();
        return box;
    }

    // Returns the pixels for a `FieldStyle::width`.
    [[nodiscard]] float InlineWidth(float width) const {
        if (width > 0) return std::min(width * theme_.scale, room().x);
        const float rest = flow_.right - flow_.cursor.x + width * theme_.scale;
        return rest >= 3 * control_height_ ? rest : room().x;
    }

    // ---- Text ----

    [[nodiscard]] Color ColorOf(Ink ink) const {
        const Color colors[] = {theme_.text, theme_.text_muted, theme_.accent, theme_.success,
                                theme_.alarm};
        return colors[static_cast<std::size_t>(ink)];
    }

    [[nodiscard]] Lines Wrap(const std::string& text, const TextStyle& style, float width) const {
        Lines lines{.style = style};
        for (const std::string_view line :
             WrapLines(FontOf(view.fonts, style.font), style.size, text, width)) {
            lines.texts.emplace_back(line);
            lines.width = std::max(lines.width, WindowCanvas(view).MeasureText(line, style).x);
            lines.height += style.size * kFormLinePitch;
        }
        return lines;
    }

    static bool IsInSight(const Rect& box) {
        return ImGui::IsRectVisible(ToImgui(box.min), ToImgui(box.max));
    }

    void DrawLines(const Lines& lines, Vec2 corner, bool is_struck_out = false) const {
        if (!IsInSight({corner, corner + Vec2{lines.width, lines.height}})) return;
        ImguiCanvas canvas = WindowCanvas(view);
        const TextStyle& style = lines.style;
        Vec2 at = corner + Vec2{0, style.size * kFormLinePitch / 2};
        for (const std::string& line : lines.texts) {
            DrawWithSubscripts(canvas, at, line, style);
            if (is_struck_out)
                canvas.Line(at, at + Vec2{canvas.MeasureText(line, style).x, 0},
                            {style.color, style.size / 12});
            at.y += style.size * kFormLinePitch;
        }
    }

    [[nodiscard]] float TagWidth(const std::string& tag) const {
        return tag.empty() ? 0 : WindowCanvas(view).MeasureText(tag, note_style_).x + gap_;
    }

    // Draws `tag` so that it ends at `right`. Returns `TagWidth`.
    float DrawTag(const std::string& tag, Ink ink, float right, float y) const {
        WindowCanvas(view).Text({right, y}, tag,
                                {ColorOf(ink), note_style_.size, note_style_.font, Align::kRight});
        return TagWidth(tag);
    }

    // ---- Tables ----

    [[nodiscard]] TextStyle CellStyle(const TableCell& cell, std::size_t column) const {
        return {cell.fill ? theme_.text_on_term : theme_.text, theme_.font_size.body,
                cell.fill || column == 0 ? FontKind::kSemiBold : FontKind::kRegular};
    }

    // Each column is as wide as its texts, but the widest are narrowed until all fit.
    [[nodiscard]] std::vector<float> ColumnWidths(
        const std::vector<TableCell>& headings,
        const std::vector<std::vector<TableCell>>& rows) const {
        std::vector<float> widths;
        const auto widen = [&](std::size_t column, const std::string& text, TextStyle style) {
            widths.resize(std::max(widths.size(), column + 1), 1.25F * control_height_);
            widths[column] = std::max(widths[column],
                                      WindowCanvas(view).MeasureText(text, style).x + 2 * gap_ + 1);
        };
        for (std::size_t i = 0; i < headings.size(); ++i)
            widen(i, Say(headings[i].text), note_style_);
        for (const std::vector<TableCell>& row : rows) {
            for (std::size_t i = 0; i < row.size(); ++i) {
                widen(i, Say(row[i].text), CellStyle(row[i], i));
                widen(i, row[i].detail, note_style_);
            }
        }
        while (std::accumulate(widths.begin(), widths.end(), 0.0F) > room().x)
            *std::ranges::max_element(widths) *= 0.97F;
        return widths;
    }

    void DrawTableRow(const std::vector<TableCell>& cells, const std::vector<float>& widths,
                      bool is_heading) {
        std::vector<std::pair<Lines, Lines>> texts;
        float height = 0;
        for (std::size_t i = 0; i < cells.size(); ++i) {
            const TextStyle style = is_heading ? note_style_ : CellStyle(cells[i], i);
            const auto& [text, detail] = texts.emplace_back(
                Wrap(Say(cells[i].text), style, widths[i] - gap_),
                Wrap(cells[i].detail, {style.color, theme_.font_size.tiny}, widths[i]));
            height = std::max(height, text.height + detail.height);
        }
        Rect box = Block(height + gap_, 0);
        for (std::size_t i = 0; i < cells.size(); ++i, box.min.x = box.max.x) {
            box.max.x = box.min.x + widths[i];
            if (cells[i].fill)
                WindowCanvas(view).FillRect(box.Inset(theme_.normal_stroke),
                                            theme_.corner_radius_small, *cells[i].fill);
            const auto& [text, detail] = texts[i];
            // The entries of a log and their indexes are centered.
            const bool is_centered =
                cells[i].fill || (is_heading && text.width < control_height_ / 1.5F);
            const auto left_of = [&](const Lines& lines) {
                return is_centered ? box.center().x - lines.width / 2 : box.min.x;
            };
            const float top = box.center().y - (text.height + detail.height) / 2;
            DrawLines(text, {left_of(text), top});
            DrawLines(detail, {left_of(detail), top + text.height});
        }
    }

    // ---- Input ----

    // What a control has changed shows only in the next frame.
    bool Noted(bool is_operated) const {
        view.ui.needs_another_frame = view.ui.needs_another_frame || is_operated;
        return is_operated;
    }

    bool Press(const std::string& key, const Rect& box, bool highlights = true) const {
        const bool pressed = InvisibleButtonAt(("###" + key).c_str(), box);
        if (highlights && ImGui::IsItemHovered())
            WindowCanvas(view).FillRect(box, theme_.corner_radius_small, theme_.hover_fill);
        return Noted(pressed);
    }

    const Theme& theme_ = view.theme;
    const float control_height_ = kFormControlHeight * theme_.scale;
    const float gap_ = 0.75F * theme_.spacing.small;
    const TextStyle label_style_{theme_.text, theme_.font_size.small, FontKind::kSemiBold};
    const TextStyle note_style_{theme_.text_muted, theme_.font_size.small};
    FormHeights& heights_;
    FormHeights new_heights_{};
    const Color fill_;
    const Rect body_;
    const Rect footer_;
    bool has_footer_ = false;
    Flow flow_{};
    std::vector<OpenSplit> splits_{};
};

}  // namespace

void DrawFormDialog(const View& view, const FormDialog& dialog, bool is_new,
                    const DescribeForm& describe) {
    const Theme& theme = view.theme;
    const FormHeights heights = HeightsOfForm(view, dialog.id);
    const float height =
        dialog.height > 0 ? dialog.height * theme.scale : heights.body + heights.footer;
    const Rect content =
        BeginTitledDialog(view, dialog.id, dialog.title.In(view.ui.settings.language),
                          {dialog.width * theme.scale, height}, dialog.style);
    const Vec2 margin{theme.spacing.medium, 0};  // For the scroll bar.
    DrawnForm(view, dialog.id, is_new, {content.min - margin, content.max + margin}, content.min.x,
              content.max.x, theme.button_fill)
        .Draw(describe);
    // Its first frame only measures it, unless its heights are still those of the last time.
    if (is_new && HeightsOfForm(view, dialog.id) != heights)
        ImGui::GetCurrentWindow()->Hidden = true;
    EndDialog();
}

void DrawScreenForm(const View& view, const ScreenForm& screen, bool is_new,
                    const DescribeForm& describe) {
    const Theme& theme = view.theme;
    float half_width = screen.area.width() / 2 - theme.spacing.large;
    if (screen.width_max > 0) half_width = std::min(half_width, screen.width_max * theme.scale / 2);
    const float center = screen.area.center().x;
    ImGui::PushID(screen.id);
    DrawnForm(view, screen.id, is_new, screen.area, center - half_width, center + half_width,
              theme.panel_fill)
        .Draw(describe);
    ImGui::PopID();
}

}  // namespace render::views
