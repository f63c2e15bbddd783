// Underlines glossary terms, and draws the card with a term's definition and lesson.
#include "render/panels/definitions.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "raft/base/text.h"
#include "raft/course/help/glossary.h"
#include "render/picture/parts/shapes.h"
#include "render/state/form.h"
#include "render/state/html_state.h"

namespace render::views {

namespace {

using raft::course::GlossaryEntry;

// ---- Terms in text ----

// What has been found in the text of one frame.
struct TermsOfFrame {
    int frame_number = 0;
    // By window.
    std::vector<std::pair<const ImDrawList*, const GlossaryEntry*>> underlined_terms{};
    std::optional<Definition> hovered_term{};
};

TermsOfFrame& TermsOfThisFrame(const View& view) {
    auto& terms = view.ViewState<TermsOfFrame>();
    if (terms.frame_number != ImGui::GetFrameCount()) terms = {ImGui::GetFrameCount()};
    return terms;
}

struct PressOnTerm {
    double time = -1;  // ImGui's time of the latest press that hit a term.
};

// Handles the input for a term at `rect`. Returns whether its card is shown.
bool HandleTermInput(const View& view, const Definition& term, bool is_tab_stop) {
    const Rect& rect = term.anchor;
    const std::string id = "###term-" + term.entry->word.english();
    const FocusResult focus =
        is_tab_stop ? AddTabStop(id.c_str(), rect, StopKind::kText) : FocusResult();
    const bool hovered = ImGui::IsMouseHoveringRect(ToImgui(rect.min), ToImgui(rect.max)) &&
                         ImGui::IsWindowHovered(ImGuiHoveredFlags_AllowWhenBlockedByActiveItem);
    if (hovered) ImGui::SetMouseCursor(ImGuiMouseCursor_Hand);
    // The click that has brought a term under the pointer must not also open it.
    const ImGuiIO& io = ImGui::GetIO();
    const bool has_press = rect.Contains(FromImgui(io.MouseClickedPos[0]));
    double& press_time = view.ViewState<PressOnTerm>().time;
    if (has_press && ImGui::IsMouseClicked(ImGuiMouseButton_Left))
        press_time = io.MouseClickedTime[0];
    const bool clicked = hovered && ImGui::IsMouseReleased(ImGuiMouseButton_Left) && has_press &&
                         press_time == io.MouseClickedTime[0];
    if (clicked || focus.activated) view.ui.Open(term);
    // A finger leaves the pointer where it last touched the screen.
    const bool is_pointed_at =
        focus.focused || (hovered && view.shows_tooltips && !view.ui.is_touch_input);
    if (is_pointed_at) TermsOfThisFrame(view).hovered_term = term;
    return is_pointed_at || (view.ui.IsOpen(Dialog::kDefinition) &&
                             view.ui.DialogState<Definition>().anchor == rect);
}

// Undoes the wrapping, so that a term is found across a line break. `line_offsets` gets each line's
// offset.
std::string JoinWrappedLines(std::span<const std::string> lines,
                             std::vector<std::size_t>& line_offsets) {
    std::string text;
    for (const std::string& line : lines) {
        const auto is_ascii = [](char c) { return static_cast<unsigned char>(c) < 0x80; };
        if (!text.empty() && !line.empty() && (is_ascii(text.back()) || is_ascii(line.front())))
            text += ' ';
        line_offsets.push_back(text.size());
        text += line;
    }
    return text;
}

// ---- The card ----

struct DefinitionLine {
    std::string text{};
    TextStyle style{};
    float top = 0;
};

// Returns the lesson that explains `entry`, or null.
const Scenario* LessonOfTerm(const View& view, const GlossaryEntry& entry) {
    const auto& scenarios = view.app_state.scenarios;
    const auto lesson = std::ranges::find(scenarios, entry.lesson_number, &Scenario::lesson_number);
    return lesson == scenarios.end() ? nullptr : &*lesson;
}

// Papers and exams in any language use the English term.
std::string TermTitle(const GlossaryEntry& entry, Language language) {
    const std::string word = entry.word.In(language);
    return word == entry.word.english() ? word : word + " · " + entry.word.english();
}

std::string TermLessonText(const View& view, const Scenario& lesson) {
    return view.translator.Say(
        lesson.id == view.app_state.script_path_or_id ? _("Explained in this lesson")
                                                      : _("Lesson {n}: {title}"),
        {{"n", lesson.lesson_number}, {"title", lesson.title.In(view.ui.settings.language)}});
}

// Wraps the card's text to `width`. `height` gets the height of all lines.
std::vector<DefinitionLine> DefinitionLines(const View& view, const GlossaryEntry& entry,
                                            float width, float& height) {
    const Theme& theme = view.theme;
    const Language language = view.ui.settings.language;
    std::vector<DefinitionLine> lines;
    const auto add = [&](const std::string& text, const TextStyle& style, float gap_below) {
        for (const std::string_view line :
             WrapLines(FontOf(view.fonts, style.font), style.size, text, width)) {
            lines.push_back({std::string(line), style, height});
            height += style.size * 1.2F;
        }
        height += gap_below;
    };
    add(TermTitle(entry, language), {theme.text, theme.font_size.title, FontKind::kSemiBold},
        theme.spacing.tight);
    add(entry.definition.In(language), {theme.text, theme.font_size.large}, theme.spacing.small);
    const TextStyle muted_style{theme.text_muted, theme.font_size.small};
    if (const Scenario* const lesson = LessonOfTerm(view, entry))
        add(TermLessonText(view, *lesson), muted_style, 0);
    if (!entry.paper_section.empty())
        add(CitationText(entry.paper_section, language), muted_style, 0);
    return lines;
}

// Draws the card above its term, or below it if there is no room, with `footer_height` pixels left
// free at the bottom. Returns its bounds.
Rect DrawDefinitionCard(const View& view, Canvas& canvas, const Definition& term, Vec2 screen_size,
                        float footer_height) {
    const Theme& theme = view.theme;
    const float margin = theme.spacing.small;
    const float padding = theme.spacing.medium;
    Vec2 size{std::min(400 * theme.scale, screen_size.x - 2 * margin), 0};
    const auto lines = DefinitionLines(view, *term.entry, size.x - 2 * padding, size.y);
    size.y += 2 * padding + footer_height;
    Vec2 corner{term.anchor.center().x - size.x / 2, term.anchor.min.y - margin - size.y};
    if (corner.y < margin) corner.y = term.anchor.max.y + margin;
    corner = {std::max(std::min(corner.x, screen_size.x - margin - size.x), margin),
              std::max(std::min(corner.y, screen_size.y - margin - size.y), 0.0F)};
    const Rect card{corner, corner + size};
    FramedRect(canvas, card, theme.corner_radius_large, theme.button_fill,
               {theme.text_muted, theme.thin_stroke});
    for (const DefinitionLine& line : lines) {
        canvas.Text(corner + Vec2{padding, padding + line.top + line.style.size * 0.6F}, line.text,
                    line.style);
    }
    return card;
}

}  // namespace

// Shows the definition above an HTML lesson.
static void ShowDefinitionAsForm(const View& view) {
    const GlossaryEntry& entry = *view.ui.DialogState<Definition>().entry;
    const Language language = view.ui.settings.language;
    ShowDialog(view, {"###definition", TermTitle(entry, language), 440}, [&](Form& form) {
        form.Paragraph(entry.definition);
        const Scenario* const lesson = LessonOfTerm(view, entry);
        if (lesson != nullptr) form.Note(TermLessonText(view, *lesson));
        form.Note(CitationText(entry.paper_section, language));
        if (lesson == nullptr || lesson->id == view.app_state.script_path_or_id ||
            !form.Button(raft::FormatText(_("Open lesson {n}"), {{"n", lesson->lesson_number}}),
                         {.is_primary = true}))
            return;
        view.PostIntent(OpenScenario{.path = lesson->id, .is_on_top = true});
        view.ui.Close(Dialog::kDefinition);
    });
}

void DrawDefinition(const View& view, Vec2 screen_size) {
    if (HasHtmlDialog(view)) return ShowDefinitionAsForm(view);
    const Theme& theme = view.theme;
    const Definition& term = view.ui.DialogState<Definition>();
    // The window covers the screen, so that the tap that closes the card does nothing else.
    ImGui::SetNextWindowPos({0, 0});
    ImGui::SetNextWindowSize(ToImgui(screen_size));
    ImGui::SetNextWindowFocus();
    ImGui::PushStyleVar(ImGuiStyleVar_WindowPadding, {0, 0});
    ImGui::Begin("###definition", nullptr, kBareWindowFlags | ImGuiWindowFlags_NoBackground);
    ImGui::PopStyleVar();
    ImguiCanvas canvas = WindowCanvas(view);
    const float button_height = 38 * theme.scale;
    const Rect card =
        DrawDefinitionCard(view, canvas, term, screen_size, button_height + theme.spacing.small);
    Rect button_row = card.Inset(theme.spacing.medium);
    button_row.min.y = button_row.max.y - button_height;
    const float close_button_left = button_row.max.x - 96 * theme.scale;
    const Scenario* const lesson = LessonOfTerm(view, *term.entry);
    const bool lesson_clicked =
        lesson != nullptr && lesson->id != view.app_state.script_path_or_id &&
        TextButton(view, "###term-lesson",
                   view.translator.Say(_("Open lesson {n}"), {{"n", lesson->lesson_number}}),
                   {button_row.min, {close_button_left - theme.spacing.small, button_row.max.y}},
                   {.primary = true});
    if (lesson_clicked) view.PostIntent(OpenScenario{.path = lesson->id, .is_on_top = true});
    const bool close_clicked = TextButton(view, "###term-close", view.Say(_("Close")),
                                          {{close_button_left, button_row.min.y}, button_row.max});
    const bool dismissed = ImGui::IsKeyPressed(ImGuiKey_Enter, false) ||
                           ImGui::IsKeyPressed(ImGuiKey_Space, false) ||
                           (ImGui::IsMouseReleased(ImGuiMouseButton_Left) &&
                            !card.Contains(FromImgui(ImGui::GetIO().MouseClickedPos[0])));
    if (!ImGui::IsWindowAppearing() && (lesson_clicked || close_clicked || dismissed))
        view.ui.Close(Dialog::kDefinition);
    ImGui::End();
}

void DrawLinesWithTerms(const View& view, Canvas& canvas, std::span<const std::string> lines,
                        Vec2 first_line_position, float line_height, const TextStyle& style) {
    const auto position = [&](std::size_t line) {
        return first_line_position + Vec2{0, line_height * static_cast<float>(line)};
    };
    for (std::size_t i = 0; i < lines.size(); ++i)
        DrawWithSubscripts(canvas, position(i), lines[i], style);
    // An audience cannot point at a term.
    if (!view.shows_controls || view.OnSlide()) return;
    const Theme& theme = view.theme;
    // Not `canvas`, which may keep a copy of its shapes for placing notes.
    ImguiCanvas underline_canvas(*ImGui::GetWindowDrawList(), view.fonts);
    std::vector<std::size_t> line_offsets;
    for (const auto& match :
         raft::course::FindGlossaryTerms(JoinWrappedLines(lines, line_offsets))) {
        auto& underlined_terms = TermsOfThisFrame(view).underlined_terms;
        const std::pair<const ImDrawList*, const GlossaryEntry*> window_and_term{
            ImGui::GetWindowDrawList(), match.entry};
        const bool is_first_use = std::ranges::count(underlined_terms, window_and_term) == 0;
        if (is_first_use) underlined_terms.push_back(window_and_term);
        for (std::size_t i = 0; i < lines.size(); ++i) {
            const std::string_view line = lines[i];
            const std::size_t begin = std::max(match.begin, line_offsets[i]);
            const std::size_t end =
                std::min(match.begin + match.length, line_offsets[i] + line.size());
            if (begin >= end) continue;
            const Vec2 at = position(i);
            float left = at.x;
            if (style.align != Align::kLeft)
                left -=
                    WidthWithSubscripts(underline_canvas, line, style) * AlignFraction(style.align);
            const auto x_of = [&](std::size_t offset) {
                return left + WidthWithSubscripts(underline_canvas,
                                                  line.substr(0, offset - line_offsets[i]), style);
            };
            const Rect rect{{x_of(begin), at.y - line_height / 2},
                            {x_of(end), at.y + line_height / 2}};
            const bool is_card_shown = HandleTermInput(view, {match.entry, rect}, is_first_use);
            if (!is_card_shown && (!is_first_use || match.entry->is_common_word)) continue;
            const float y = at.y + style.size * 0.46F;
            underline_canvas.Line({rect.min.x, y}, {rect.max.x, y},
                                  is_card_shown
                                      ? Stroke{theme.accent, theme.normal_stroke}
                                      : Stroke{theme.text_muted.WithAlpha(0.7F), theme.thin_stroke,
                                               1.5F * theme.thin_stroke, 2.5F * theme.thin_stroke});
        }
    }
}

void DefineWordAt(const View& view, const Rect& rect, std::string_view word) {
    if (!view.shows_controls) return;
    for (const auto& match : raft::course::FindGlossaryTerms(word)) {
        if (match.length == word.size()) HandleTermInput(view, {match.entry, rect}, true);
    }
}

void DrawHoveredDefinition(const View& view, Vec2 screen) {
    const auto& hovered_term = TermsOfThisFrame(view).hovered_term;
    if (!hovered_term || view.ui.IsOpen(Dialog::kDefinition)) return;
    ImguiCanvas canvas(*ImGui::GetForegroundDrawList(), view.fonts);
    DrawDefinitionCard(view, canvas, *hovered_term, screen, 0);
}

void WriteWithTerms(const View& view, HtmlWriter& html, std::string_view text,
                    std::vector<const GlossaryEntry*>& linked_terms) {
    std::size_t written = 0;
    for (const auto& [begin, length, entry] : raft::course::FindGlossaryTerms(text)) {
        // Elsewhere, the definition would be drawn.
        if (HtmlLayoutOf(view) != HtmlLayout::kLesson) break;
        if (entry->is_common_word || std::ranges::count(linked_terms, entry) > 0) continue;
        linked_terms.push_back(entry);
        html.Text(text.substr(written, begin - written));
        const Scenario* const lesson = LessonOfTerm(view, *entry);
        if (html.OpenControl("a", "term " + entry->word.english(),
                             {{"href", "#" + (lesson != nullptr ? lesson->id : "")},
                              {"title", entry->definition.In(view.ui.settings.language)}})) {
            view.ui.Open(Definition{entry});
        }
        html.Text(text.substr(begin, length));
        html.Close();
        written = begin + length;
    }
    html.Text(text.substr(written));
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

}  // namespace render::views
