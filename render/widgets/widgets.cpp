// Themed widgets: line wrapping, panels, buttons, keyboard navigation, dialogs and tooltips.

#include "render/widgets/widgets.h"

#include <algorithm>
#include <cfloat>
#include <cmath>

#include "imgui_internal.h"
#include "raft/base/i18n.h"
#include "raft/base/text.h"
#include "render/widgets/display_list.h"

namespace render {

// ---- Line wrapping ----

namespace {

constexpr std::string_view kClosing = "，。：；）、！？”’》」…";
constexpr std::string_view kOpening = "（“‘《「";

// Whether `word` begins with "ms" or "s" in any language. Chinese has no space after the unit.
bool BeginsWithTimeUnit(std::string_view word) {
    constexpr raft::MsgId kMilliseconds = raft::_("ms", "the unit after a number");
    constexpr raft::MsgId kSeconds = raft::_("s", "the unit after a number");
    for (std::size_t i = 0; i < raft::Languages().size(); ++i) {
        const auto language = static_cast<raft::Language>(i);
        const std::string_view seconds = kSeconds.In(language);
        if (word.starts_with(kMilliseconds.In(language))) return true;
        // A single letter also begins other words.
        if (seconds.size() == 1 ? word == seconds : word.starts_with(seconds)) return true;
    }
    return false;
}

// Three-byte UTF-8 characters from U+3000 on: CJK text and punctuation, but not arrows or symbols.
bool IsChinese(std::string_view character) {
    return character.size() == 3 && raft::IsWideChar(raft::FirstUtf8Char(character).code_point);
}

bool BreaksBetween(std::string_view before, std::string_view after) {
    if (before == " ") return after != " ";
    if (kClosing.find(after) != std::string_view::npos && after.size() == 3) return false;
    if (kOpening.find(before) != std::string_view::npos && before.size() == 3) return false;
    return IsChinese(after) || (IsChinese(before) && after != " ");
}

// Returns whether a break at `at` would separate a number from the word before it or from its unit.
bool SplitsQuantity(std::string_view text, std::size_t at) {
    if (at < 2 || text[at - 1] != ' ') return false;
    const char previous_char = text[at - 2];
    if (raft::IsDigit(text[at])) {
        const bool follows_chinese =
            at >= 4 && IsChinese(text.substr(at - 4, 3)) &&
            kClosing.find(text.substr(at - 4, 3)) == std::string_view::npos;
        return follows_chinese || (previous_char >= 'a' && previous_char <= 'z');
    }
    return raft::IsDigit(previous_char) &&
           BeginsWithTimeUnit(text.substr(at, text.find_first_of(" ,.;:?)", at) - at));
}

// Returns whether a break at `at` would split a short set of servers, such as "{S1 S2 S3}".
bool SplitsSet(std::string_view text, std::size_t at) {
    constexpr std::size_t kLengthMax = std::string_view("{S1 S2 S3 S4 S5}").size();
    const std::size_t from = at - std::min(at, kLengthMax);
    const std::size_t open = text.substr(from, at - from).rfind('{');
    if (open == std::string_view::npos) return false;
    const std::size_t close = text.substr(from + open, kLengthMax).find('}');
    return close != std::string_view::npos && from + open + close >= at;
}

std::string_view TrimTrailingSpaces(std::string_view line) {
    while (!line.empty() && line.back() == ' ') line.remove_suffix(1);
    return line;
}

}  // namespace

bool HasChinese(std::string_view text) {
    while (!text.empty()) {
        const std::string_view character = raft::FirstUtf8Char(text).bytes;
        if (IsChinese(character)) return true;
        text.remove_prefix(character.size());
    }
    return false;
}

std::vector<std::string_view> WrapLines(ImFont* font, float size, std::string_view text,
                                        float width) {
    std::vector<std::string_view> lines;
    std::size_t begin = 0;
    std::size_t last_break = 0;  // The last allowed break position in this line.
    float last_break_width = 0;  // The line's width up to that position.
    float line_width = 0;
    std::string_view previous_char{};
    for (std::size_t at = 0; at < text.size();) {
        const std::string_view current_char = raft::FirstUtf8Char(text.substr(at)).bytes;
        if (current_char == "\n") {
            lines.push_back(TrimTrailingSpaces(text.substr(begin, at - begin)));
            begin = last_break = at = at + 1;
            line_width = last_break_width = 0;
            previous_char = {};
            continue;
        }
        const bool in_equation = current_char == "=" || text.substr(0, at).ends_with("= ");
        if (at > begin && !previous_char.empty() && !in_equation &&
            BreaksBetween(previous_char, current_char) && !SplitsQuantity(text, at) &&
            !SplitsSet(text, at)) {
            last_break = at;
            last_break_width = line_width;
        }
        const float advance =
            font->CalcTextSizeA(DrawableFontSize(size), FLT_MAX, 0, current_char.data(),
                                current_char.data() + current_char.size())
                .x;
        // A trailing space may overflow.
        if (line_width + advance > width && at > begin && current_char != " ") {
            const bool has_break = last_break > begin;
            const std::size_t break_position = has_break ? last_break : at;
            lines.push_back(TrimTrailingSpaces(text.substr(begin, break_position - begin)));
            line_width = has_break ? line_width - last_break_width : 0;
            begin = last_break = break_position;
            last_break_width = 0;
        }
        line_width += advance;
        previous_char = current_char;
        at += current_char.size();
    }
    if (begin < text.size()) lines.push_back(TrimTrailingSpaces(text.substr(begin)));
    return lines;
}

// ---- Panels, buttons, links ----

namespace {

void DrawFace(Canvas& canvas, const Theme& theme, const Rect& rect, ButtonStyle style) {
    const bool hovered = ImGui::IsItemHovered() && style.enabled;
    if (style.borderless && !hovered && !style.is_on) return;
    Color fill = hovered ? theme.hover_fill : theme.button_fill;
    if (style.is_on) fill = theme.accent_soft;
    if (style.primary) fill = theme.accent;
    canvas.FillRect(rect, theme.corner_radius, fill);
    const Color border = style.primary || style.is_on ? theme.accent : theme.border;
    if (!style.borderless || style.is_on)
        canvas.StrokeRect(rect, theme.corner_radius, {border, theme.thin_stroke});
}

Color ButtonTextColor(const Theme& theme, ButtonStyle style) {
    if (!style.enabled) return theme.text_muted.WithAlpha(0.45F);
    if (style.primary) return theme.text_on_accent;
    return style.is_on ? theme.accent : theme.text;
}

}  // namespace

FontScope::FontScope(const UiContext& ui_context, FontKind kind, float size) {
    ImGui::PushFont(FontOf(ui_context.fonts, kind), DrawableFontSize(size));
}

FontScope::~FontScope() {
    ImGui::PopFont();
}

void BeginPanel(const char* id, const Rect& rect, Color fill, bool scrolls) {
    ImGui::SetCursorScreenPos(ToImgui(rect.min));
    ImGui::PushStyleColor(ImGuiCol_ChildBg, ToImguiVec4(fill));
    ImGuiWindowFlags flags = ImGuiWindowFlags_NoNav;
    if (!scrolls) flags |= ImGuiWindowFlags_NoScrollbar | ImGuiWindowFlags_NoScrollWithMouse;
    ImGui::BeginChild(id, {rect.width(), rect.height()}, 0, flags);
}

void EndPanel() {
    ImGui::EndChild();
    ImGui::PopStyleColor();
}

ImguiCanvas WindowCanvas(const UiContext& ui_context) {
    return {*ImGui::GetWindowDrawList(), ui_context.fonts,
            ui_context.export_canvas != nullptr ? ui_context.export_canvas
                                                : ui_context.recording_canvas};
}

void CopyToRecording(const UiContext& ui_context, const DisplayList& shapes) {
    if (ui_context.recording_canvas != nullptr) shapes.DrawOn(*ui_context.recording_canvas);
}

// Dear ImGui would wrap Chinese at any character, and "§3.6" or "1.72s" after the dot.
static bool NeedsOwnBreaks(std::string_view text) {
    const auto decimal = [](char a, char b) { return a == '.' && raft::IsDigit(b); };
    return HasChinese(text) || std::ranges::adjacent_find(text, decimal) != text.end();
}

float WrappedHeight(const UiContext& ui_context, std::string_view text, FontKind font, float size,
                    float width) {
    ImFont* face = FontOf(ui_context.fonts, font);
    if (NeedsOwnBreaks(text)) {
        return static_cast<float>(WrapLines(face, size, text, width).size()) * size;
    }
    return face
        ->CalcTextSizeA(DrawableFontSize(size), FLT_MAX, width, text.data(),
                        text.data() + text.size())
        .y;
}

void DrawWrappedText(const UiContext& ui_context, Vec2 corner, std::string_view text, FontKind font,
                     float size, Color color, float width) {
    ImFont* face = FontOf(ui_context.fonts, font);
    ImVec2 at{std::round(corner.x), std::round(corner.y)};
    if (!NeedsOwnBreaks(text) && ui_context.export_canvas == nullptr) {
        return ImGui::GetWindowDrawList()->AddText(face, DrawableFontSize(size), at, ToImgui(color),
                                                   text.data(), text.data() + text.size(), width);
    }
    ImguiCanvas canvas = WindowCanvas(ui_context);
    for (const std::string_view line : WrapLines(face, size, text, width)) {
        // Round down, as Dear ImGui does for its own lines.
        canvas.Text({at.x, std::floor(at.y) + size / 2}, line, {color, size, font});
        at.y += size;
    }
}

std::string Ellipsize(Canvas& canvas, std::string_view text, const TextStyle& style, float width) {
    if (canvas.MeasureText(text, style).x <= width) return std::string(text);
    constexpr std::string_view kDots = "...";
    const float available = width - canvas.MeasureText(kDots, style).x;
    while (!text.empty() && canvas.MeasureText(text, style).x > available)
        text = raft::TruncateUtf8(text, text.size() - 1);
    return std::string(text).append(kDots);
}

// Splits `text` so that normal text and subscripts alternate. Empty if it has no subscript.
static std::vector<std::string_view> SubscriptRuns(std::string_view text) {
    std::vector<std::string_view> runs;
    std::size_t run_begin = 0;
    for (auto i = text.find("C_"); i != std::string_view::npos; i = text.find("C_", i + 1)) {
        const auto* const name = std::ranges::find_if(kSubscriptedNames, [&](auto subscripted) {
            return text.substr(i).starts_with(subscripted);
        });
        if (name == std::end(kSubscriptedNames)) continue;
        runs.insert(runs.end(), {text.substr(run_begin, i + 1 - run_begin), name->substr(2)});
        run_begin = i + name->size();
    }
    if (!runs.empty()) runs.push_back(text.substr(run_begin));
    return runs;
}

// Returns the left-aligned style for element `run` of `SubscriptRuns`.
static TextStyle StyleOfRun(const TextStyle& style, std::size_t run) {
    return {style.color, run % 2 == 1 ? style.size * 0.75F : style.size, style.font};
}

float WidthWithSubscripts(Canvas& canvas, std::string_view text, const TextStyle& style) {
    const std::vector<std::string_view> runs = SubscriptRuns(text);
    if (runs.empty()) return canvas.MeasureText(text, style).x;
    float width = 0;
    for (std::size_t i = 0; i < runs.size(); ++i)
        width += canvas.MeasureText(runs[i], StyleOfRun(style, i)).x;
    return width;
}

void DrawWithSubscripts(Canvas& canvas, Vec2 at, std::string_view text, const TextStyle& style) {
    const std::vector<std::string_view> runs = SubscriptRuns(text);
    if (runs.empty()) return canvas.Text(at, text, style);
    at.x -= WidthWithSubscripts(canvas, text, style) * AlignFraction(style.align);
    for (std::size_t i = 0; i < runs.size(); ++i) {
        // SVG would drop a leading space.
        const std::size_t indent = runs[i].starts_with(' ') ? 1 : 0;
        const Vec2 offset{canvas.MeasureText(runs[i].substr(0, indent), style).x,
                          i % 2 == 1 ? style.size * 0.2F : 0};
        canvas.Text(at + offset, runs[i].substr(indent), StyleOfRun(style, i));
        at.x += canvas.MeasureText(runs[i], StyleOfRun(style, i)).x;
    }
}

void DrawEllipsized(Canvas& canvas, Vec2 at, std::string_view text, const TextStyle& style,
                    float width) {
    canvas.Text(at, Ellipsize(canvas, text, style, width), style);
}

void DrawRowHighlight(Canvas& canvas, const Theme& theme, const Rect& row, float corner_radius,
                      bool is_selected) {
    canvas.FillRect(row, corner_radius, is_selected ? theme.accent_soft : theme.hover_fill);
    if (!is_selected) return;
    canvas.StrokeRect(row.Inset(theme.thin_stroke), corner_radius,
                      {theme.accent, theme.normal_stroke});
}

void DrawRadioButton(Canvas& canvas, const Theme& theme, Vec2 center, bool chosen) {
    canvas.Arc(center, 8 * theme.scale, {},
               {chosen ? theme.accent : theme.text_muted, theme.thin_stroke});
    if (chosen) canvas.Disc(center, 5 * theme.scale, theme.accent);
}

void DrawCheckBox(Canvas& canvas, const Theme& theme, Vec2 center, bool checked) {
    const Rect box = Rect{center, center}.Inset(-8 * theme.scale);
    if (!checked)
        return canvas.StrokeRect(box, theme.corner_radius_small,
                                 {theme.text_muted, theme.thin_stroke});
    canvas.FillRect(box, theme.corner_radius_small, theme.accent);
    DrawIcon(canvas, Icon::kCheck, center, 10 * theme.scale, theme.text_on_accent);
}

void DrawSwitch(Canvas& canvas, const Theme& theme, Vec2 center, bool is_on) {
    const Vec2 half_size = Vec2{14, 8} * theme.scale;
    canvas.FillRect({center - half_size, center + half_size}, half_size.y,
                    is_on ? theme.accent : theme.control_border);
    canvas.Disc(center + Vec2{is_on ? 6.0F : -6.0F, 0} * theme.scale, 6 * theme.scale,
                theme.panel_fill);
}

void TooltipForLastItem(const UiContext& ui_context, const char* text) {
    if (!ui_context.shows_tooltips || !ImGui::IsItemHovered()) return;
    const ImGuiIO& io = ImGui::GetIO();
    // A finger does not hover. The caller may have set a position, which no other window must get.
    if (io.MouseSource == ImGuiMouseSource_TouchScreen)
        return ImGui::GetCurrentContext()->NextWindowData.ClearFlags();
    const FontScope font(ui_context, FontKind::kRegular, ui_context.theme.font_size.small);
    ImGui::PushStyleColor(ImGuiCol_Text, ToImguiVec4(ui_context.theme.tooltip_title_text));
    ImGui::PushStyleColor(ImGuiCol_PopupBg, ToImguiVec4(ui_context.theme.tooltip_fill));
    const auto lines = WrapLines(ImGui::GetFont(), ImGui::GetFontSize(), text,
                                 io.DisplaySize.x - 3 * ImGui::GetStyle().WindowPadding.x);
    ImGui::SetTooltip("%s", raft::Join(lines, "\n").c_str());
    ImGui::PopStyleColor(2);
}

std::optional<float> Slider(const UiContext& ui_context, const char* id, const Rect& rect,
                            float fraction, float key_step) {
    if (!ui_context.shows_controls) return std::nullopt;
    const Theme& theme = ui_context.theme;
    PointerAreaAt(id, rect);
    NameAction();
    const float knob_radius = 7 * theme.scale;
    const float start = rect.min.x + knob_radius;
    const float length = rect.width() - 2 * knob_radius;
    std::optional<float> dragged_fraction;
    if (ImGui::IsItemActive()) {
        dragged_fraction = Clamp((ImGui::GetMousePos().x - start) / length, 0.0F, 1.0F);
    }
    if (const int step = AddTabStop(id, rect).focused ? TakeArrowStep() : 0)
        dragged_fraction = Clamp(fraction + static_cast<float>(step) * key_step, 0.0F, 1.0F);
    ImguiCanvas canvas = WindowCanvas(ui_context);
    const float half = 2 * theme.scale;
    const Vec2 at{start + length * fraction, rect.center().y};
    canvas.FillRect({{rect.min.x, at.y - half}, {rect.max.x, at.y + half}}, half,
                    theme.control_border);
    canvas.FillRect({{rect.min.x, at.y - half}, {at.x, at.y + half}}, half, theme.accent);
    canvas.Disc(at, ImGui::IsItemHovered() ? knob_radius * 1.15F : knob_radius, theme.accent);
    return dragged_fraction;
}

bool InvisibleButtonAt(const char* id, const Rect& rect, std::string_view label) {
    const bool enter_pressed = AddTabStop(id, rect).activated;
    const bool clicked = PointerAreaAt(id, rect);
    NameAction(label);
    return clicked || enter_pressed;
}

bool PointerAreaAt(const char* id, const Rect& rect) {
    ImGui::SetCursorScreenPos(ToImgui(rect.min));
    return ImGui::InvisibleButton(id,
                                  {std::max(rect.width(), 1.0F), std::max(rect.height(), 1.0F)});
}

bool IconButton(const UiContext& ui_context, const char* id, Icon icon, const Rect& rect,
                ButtonStyle style) {
    if (!ui_context.shows_controls) return false;
    const bool clicked = style.enabled ? InvisibleButtonAt(id, rect) : PointerAreaAt(id, rect);
    ImguiCanvas canvas = WindowCanvas(ui_context);
    DrawFace(canvas, ui_context.theme, rect, style);
    DrawIcon(canvas, icon, rect.center(), rect.height() * 0.44F,
             ButtonTextColor(ui_context.theme, style));
    return clicked && style.enabled;
}

bool TextButton(const UiContext& ui_context, const char* id, std::string_view text,
                const Rect& rect, ButtonStyle style) {
    if (!ui_context.shows_controls) return false;
    const bool clicked =
        style.enabled ? InvisibleButtonAt(id, rect, text) : PointerAreaAt(id, rect);
    if (style.is_on) NameAction("on");
    ImguiCanvas canvas = WindowCanvas(ui_context);
    DrawFace(canvas, ui_context.theme, rect, style);
    canvas.Text(rect.center(), text,
                {ButtonTextColor(ui_context.theme, style), ui_context.theme.font_size.small,
                 FontKind::kSemiBold, Align::kCenter});
    return clicked && style.enabled;
}

float ButtonLabelWidth(const UiContext& ui_context, std::string_view text) {
    const TextStyle style{{}, ui_context.theme.font_size.small, FontKind::kSemiBold};
    return WindowCanvas(ui_context).MeasureText(text, style).x;
}

LinkResult TextLink(const UiContext& ui_context, const char* id, std::string_view text, Vec2 at,
                    const TextStyle& style) {
    if (!ui_context.shows_controls) return {};
    ImguiCanvas canvas = WindowCanvas(ui_context);
    const float width = canvas.MeasureText(text, style).x;
    const bool is_touch_input = ImGui::GetIO().MouseSource == ImGuiMouseSource_TouchScreen;
    const float half = style.size * (is_touch_input ? 1.1F : 0.62F);
    const bool clicked =
        InvisibleButtonAt(id, {{at.x, at.y - half}, {at.x + width, at.y + half}}, text);
    canvas.Text(at, text, style);
    if (ImGui::IsItemHovered()) {
        const float underline_y = at.y + style.size * 0.42F;
        canvas.Line({at.x, underline_y}, {at.x + width, underline_y},
                    {style.color, ui_context.theme.thin_stroke});
    }
    return {clicked, width};
}

// ---- Keyboard navigation ----

bool EscapePressed() {
    return ImGui::IsKeyPressed(ImGuiKey_Escape, false);
}

bool EnterPressed() {
    return ImGui::IsKeyPressed(ImGuiKey_Enter, false) ||
           ImGui::IsKeyPressed(ImGuiKey_KeypadEnter, false);
}

bool NavigateRows(std::size_t& row, std::size_t rows, bool wraps) {
    const std::size_t old_row = row;
    if (rows == 0) return false;
    if (ImGui::IsKeyPressed(ImGuiKey_DownArrow))
        row = row + 1 < rows ? row + 1 : wraps ? 0 : rows - 1;
    if (ImGui::IsKeyPressed(ImGuiKey_UpArrow))
        row = row > 0 && row <= rows ? row - 1 : wraps ? rows - 1 : 0;
    return row != old_row;
}

// ---- Dialogs ----

bool BeginDialog(const UiContext& ui_context, const char* id, Vec2 at, Vec2 pivot, Vec2 size,
                 bool keeps_focus) {
    const Theme& theme = ui_context.theme;
    ImGui::SetNextWindowPos(ToImgui(at), ImGuiCond_Always, ToImgui(pivot));
    ImGui::SetNextWindowSize(ToImgui(size), ImGuiCond_Always);
    ImGui::PushStyleColor(ImGuiCol_WindowBg, ToImguiVec4(theme.button_fill));
    ImGui::PushStyleVar(ImGuiStyleVar_WindowBorderSize, theme.thin_stroke);
    ImGui::PushStyleVar(ImGuiStyleVar_WindowRounding, theme.corner_radius_large);
    ImGui::PushStyleVar(ImGuiStyleVar_WindowPadding, {theme.spacing.large, theme.spacing.large});
    if (keeps_focus) ImGui::SetNextWindowFocus();
    ImGui::Begin(id, nullptr, kBareWindowFlags | ImGuiWindowFlags_NoScrollWithMouse);
    // Test on release, like the buttons that open a dialog, which have been handled by now. A press
    // inside that is dragged out, as when selecting text, is not a click outside.
    const Vec2 corner = FromImgui(ImGui::GetWindowPos());
    const Rect window{corner, corner + FromImgui(ImGui::GetWindowSize())};
    const bool clicked_outside = ImGui::IsMouseReleased(ImGuiMouseButton_Left) &&
                                 !window.Contains(FromImgui(ImGui::GetIO().MouseClickedPos[0]));
    return !clicked_outside || ImGui::IsWindowAppearing();
}

void EndDialog() {
    ImGui::End();
    ImGui::PopStyleVar(3);
    ImGui::PopStyleColor();
}

void PositionNextField(const Rect& rect, float size, float margin) {
    AddFieldTabStop(rect);
    ImGui::SetCursorScreenPos(ToImgui(rect.min));
    ImGui::SetNextItemWidth(rect.width());
    ImGui::PushStyleVar(ImGuiStyleVar_FramePadding, {margin, (rect.height() - size) / 2});
}

bool FieldMissedEnter() {
    return ImGui::IsItemActive() && !ImGui::IsItemActivated() && EnterPressed();
}

bool TextField(const UiContext& ui_context, const char* id, const Rect& rect, std::span<char> text,
               FontKind font, ImGuiInputTextFlags flags) {
    const Theme& theme = ui_context.theme;
    const FontScope scope(ui_context, font, theme.font_size.small);
    PositionNextField(rect, theme.font_size.small, theme.spacing.small);
    const bool entered = ImGui::InputText(id, text.data(), text.size(),
                                          flags | ImGuiInputTextFlags_EnterReturnsTrue) ||
                         FieldMissedEnter();
    ImGui::PopStyleVar();
    return entered;
}

bool FocusedTextField(const UiContext& ui_context, const Rect& rect, std::span<char> text) {
    // Take focus, unless a button next to the field is being held.
    if (!ImGui::IsAnyItemActive()) ImGui::SetKeyboardFocusHere();
    return TextField(ui_context, "###name", rect, text, FontKind::kRegular,
                     ImGuiInputTextFlags_AutoSelectAll);
}

void SetFieldText(std::span<char> field, std::string_view text) {
    std::fill(field.begin(), field.end(), '\0');
    std::ranges::copy(raft::TruncateUtf8(text, field.size() - 1), field.begin());
}

// ---- Tooltips ----

void DrawTooltip(const UiContext& ui_context, std::span<const std::string> lines) {
    constexpr float kWidthMax = 440;
    if (!ui_context.shows_tooltips || lines.empty()) return;
    const Theme& theme = ui_context.theme;
    const Vec2 screen = FromImgui(ImGui::GetIO().DisplaySize);
    ImDrawList& list = *ImGui::GetForegroundDrawList();
    ImguiCanvas canvas(list, ui_context.fonts);
    const float size = theme.font_size.small;
    const float line_gap = size * 0.3F;
    const auto font = [](std::size_t i) {
        return i == 0 ? FontKind::kSemiBold : FontKind::kRegular;
    };
    const float max_width = std::min(kWidthMax * theme.scale, screen.x - 4 * theme.spacing.medium);
    float width = 0;
    float height = 2 * theme.spacing.small - line_gap;
    for (std::size_t i = 0; i < lines.size(); ++i) {
        width = std::max(width, canvas.MeasureText(lines[i], {{}, size, font(i)}).x);
        height += WrappedHeight(ui_context, lines[i], font(i), size, max_width) + line_gap;
    }
    width = std::min(width, max_width);

    const Vec2 box_size{width + 2 * theme.spacing.medium, height};
    Vec2 corner = FromImgui(ImGui::GetMousePos()) + Vec2{16, 18} * theme.scale;
    corner.x = std::max(std::min(corner.x, screen.x - box_size.x - theme.spacing.tight), 0.0F);
    if (corner.y + box_size.y > screen.y) corner.y -= box_size.y + 34 * theme.scale;
    canvas.FillRect({corner, corner + box_size}, theme.corner_radius, theme.tooltip_fill);
    Vec2 at = corner + Vec2{theme.spacing.medium, theme.spacing.small};
    for (std::size_t i = 0; i < lines.size(); ++i) {
        const char* begin = lines[i].data();
        list.AddText(FontOf(ui_context.fonts, font(i)), size, ToImgui(at),
                     ToImgui(i == 0 ? theme.tooltip_title_text : theme.tooltip_body_text), begin,
                     begin + lines[i].size(), max_width);
        at.y += WrappedHeight(ui_context, lines[i], font(i), size, max_width) + line_gap;
    }
}

}  // namespace render
