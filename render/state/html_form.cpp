// Writes a form as HTML. app/web/page.css lays it out, and app/web/html.js reports its input.
#include <cmath>
#include <cstdio>
#include <cstdlib>
#include <map>

#include "raft/base/text.h"
#include "render/state/form_output.h"
#include "render/state/html_state.h"
#include "render/widgets/svg_canvas.h"

namespace render::views {

namespace {

std::string ClassOfInk(Ink ink) {
    constexpr const char* kClasses[] = {"", "muted", "accent", "good", "bad"};
    return kClasses[static_cast<std::size_t>(ink)];
}

// Converts unscaled pixels to a CSS length that grows with the text.
std::string CssLength(float pixels) {
    return ShortDecimal(std::round(static_cast<double>(pixels) / 1.5) / 10) + "rem";
}

// Returns the style for a `FieldStyle::width`.
std::string InlineStyle(float width) {
    if (width == 0) return "";
    return width > 0 ? "flex:none;width:" + CssLength(width) : "flex:1 1 6rem";
}

// Returns `text` with no-break spaces in each log, so that "[1 1 3]" stays on one line.
std::string WithWholeLogs(std::string_view text) {
    std::string result;
    bool is_in_log = false;
    for (const char c : text) {
        is_in_log = c == '[' || (is_in_log && (c == ' ' || raft::IsDigit(c)));
        result += is_in_log && c == ' ' ? "\u00a0" : std::string_view(&c, 1);
    }
    return result;
}

class HtmlForm final : public Form {
  public:
    HtmlForm(const View& parent_view, HtmlWriter& html, const char* id, bool is_new, Vec2 room,
             bool is_visible)
        : Form(parent_view, is_new),
          html_(html),
          id_(raft::Trim(id, "#")),
          is_visible_(is_visible),
          rooms_{room} {}

    void Write(const DescribeForm& describe) {
        html_.Open("div", {{"class", "lines"}});
        describe(*this);
        EndGroup();
        html_.Close();
    }

    // ---- Content ----

    void Heading(const FormText& text, HeadingLevel level, const FormText& tag) override {
        EndGroup();
        constexpr const char* kTags[] = {"h1", "h2", "h3"};
        html_.Open(kTags[static_cast<std::size_t>(level)], {{"tabindex", "-1"}});
        html_.Add("span", Say(text));
        html_.Add("small", Say(tag), {{"class", "muted"}});
        html_.Close();
    }

    void Paragraph(const FormText& text, const ParagraphStyle& style) override {
        if (style.is_announced) AnnounceIfNew(view, Say(text));
        html_.Add("p", style.is_code ? Say(text) : WithWholeLogs(Say(text)),
                  {{"class", ClassOfInk(style.ink) + (style.is_strong ? " strong" : "") +
                                 (style.is_small ? " minor" : "") + (style.is_code ? " code" : "")},
                   {"style", InlineStyle(style.width)}});
    }

    void Table(const std::vector<FormText>& headings,
               const std::vector<std::vector<TableCell>>& rows) override {
        html_.Open("div", {{"class", "table"}});
        html_.Open("table");
        html_.Open("tbody");
        if (!headings.empty()) {
            html_.Open("tr");
            for (const FormText& heading : headings) {
                html_.Open(heading.empty() ? "td" : "th", {{"class", "muted"}});
                html_.Text(Say(heading));
                html_.Close();
            }
            html_.Close();
        }
        for (const std::vector<TableCell>& row : rows) {
            html_.Open("tr");
            for (const TableCell& cell : row) WriteCell(cell, &cell == row.data());
            html_.Close();
        }
        for (int i = 0; i < 3; ++i) html_.Close();
    }

    void Progress(std::optional<float> fraction) override {
        html_.Open("progress",
                   {{"max", "100"},
                    {"value", fraction ? std::to_string(std::lround(*fraction * 100)) : ""},
                    {"aria-label", view.Say(_("Progress"))}});
        html_.Close();
    }

    bool Picture(const FormPicture& picture) override {
        const std::string description = Say(picture.description);
        bool pressed = false;
        if (picture.is_button) {
            pressed = html_.OpenControl("button", Key(picture.description), {{"class", "card"}});
        } else {
            html_.Open("figure", {{"role", "img"},
                                  {"aria-label", description},
                                  {"aria-hidden", description.empty() ? "true" : ""}});
        }
        if (is_visible_ && picture.size.x >= 1 && picture.size.y >= 1) WriteSvg(picture);
        if (picture.is_button || !is_visible_) html_.Add("span", description);
        html_.Close();
        return pressed;
    }

    std::optional<Rect> DrawnArea(float /*height*/) override { return std::nullopt; }

    // ---- Controls ----

    bool Button(const FormText& label, const FormButtonStyle& style) override {
        const std::string css_class = std::string(style.is_primary ? "primary" : "") +
                                      (style.is_link ? " link" : "") +
                                      (style.share == 1  ? " large whole"
                                       : style.share > 0 ? " large"
                                                         : "");
        return html_.Button(Key(label, style.id), Say(label),
                            {{"class", css_class},
                             {"aria-pressed", style.is_on ? AriaState(*style.is_on) : ""},
                             {"aria-disabled", style.is_enabled ? "" : "true"},
                             {"title", Say(style.tooltip)}}) &&
               style.is_enabled;
    }

    void Actions(const std::vector<DialogButton>& buttons) override {
        EndGroup();
        html_.Open("div", {{"class", "actions"}});
        for (const DialogButton& button : buttons) {
            const bool is_cancel = std::string_view(button.id) == kCancelId && !has_close_button;
            if (html_.Button(is_cancel ? "close" : Key(button.id), view.Say(button.label),
                             {{"class", &button == &buttons.back() ? "primary" : ""},
                              {"aria-disabled", button.enabled ? "" : "true"}}) &&
                button.enabled)
                button.on_click();
        }
        html_.Close();
    }

    bool Choice(ChoiceKind kind, const FormText& label, bool is_chosen,
                const ChoiceLook& look) override {
        const std::string key = Key(label, look.id);
        const bool is_radio = kind == ChoiceKind::kOneOf;
        const bool has_own_line = look.has_own_line || !look.note.empty();
        const std::string css_class = std::string(has_own_line ? "whole" : "") +
                                      (look.is_answer ? " answer " + ClassOfInk(look.ink) : "");
        const std::string style =
            look.free_width > 0 ? "flex:1 1 calc(100% - .4rem - " + CssLength(look.free_width) + ")"
                                : "";
        html_.Open("label", {{"data-id", key}, {"class", css_class}, {"style", style}});
        const bool operated =
            html_.OpenControl("input", key,
                              {{"type", is_radio ? "radio" : "checkbox"},
                               {"role", kind == ChoiceKind::kOnOff ? "switch" : ""},
                               {"name", is_radio ? id_ + std::to_string(radio_set_count_) : ""},
                               {"checked", is_chosen ? "checked" : ""},
                               {"disabled", look.is_enabled ? "" : "disabled"}});
        html_.Close();
        html_.Add("span", WithWholeLogs(Say(label)));
        html_.Add("kbd", Say(look.tag), {{"aria-hidden", look.ink == Ink::kMuted ? "true" : ""}});
        html_.Add("small", Say(look.note), {{"class", "muted"}});
        html_.Close();
        return operated && look.is_enabled;
    }

    std::optional<SliderMove> Slider(const FormText& label, std::size_t step, std::size_t last_step,
                                     const FormText& value) override {
        Group(label);
        const bool moved = html_.OpenControl("input", Key(label),
                                             {{"type", "range"},
                                              {"aria-label", Say(label)},
                                              {"aria-valuetext", Say(value)},
                                              {"max", std::to_string(last_step)},
                                              {"value", std::to_string(step)}});
        html_.Close();
        html_.Add("span", Say(value), {{"class", "value"}, {"aria-hidden", "true"}});
        EndGroup();
        if (!moved) return std::nullopt;
        const std::string& input = html_.input_value();
        return SliderMove{
            std::min<std::size_t>(std::strtoul(input.c_str(), nullptr, 10), last_step),
            !input.ends_with("held")};
    }

    FieldState Field(const FormText& label, std::string& text, const FieldStyle& style) override {
        if (style.width == 0) Group(label);
        const bool is_edited =
            html_.OpenControl("input", Key(label, style.id),
                              {{"type", style.is_search ? "search" : "text"},
                               {"class", style.is_code ? "code" : ""},
                               {"style", InlineStyle(style.width)},
                               {"aria-label", Say(label.empty() ? style.hint : label)},
                               {"aria-invalid", style.has_error ? "true" : ""},
                               {"placeholder", Say(style.hint)},
                               {"autofocus", style.takes_focus && is_visible_ ? "autofocus" : ""},
                               {"data-draft", style.is_draft ? "true" : ""},
                               {"autocapitalize", "off"},
                               {"spellcheck", "false"},
                               {"value", text}});
        html_.Close();
        if (is_edited && AcceptsEdit(text, html_.input_value())) {
            text = html_.input_value();
        } else if (is_edited) {
            html_.Open("span", {{"data-id", "refused-edit"}, {"hidden", "hidden"}});
            html_.Close();
        }
        if (style.width == 0) EndGroup();
        return {is_edited};
    }

    bool Row(const FormRow& row) override {
        radio_set_count_ += 1;
        const std::string key = Key(row.title, row.id);
        const char* const verdict = row.icon == Icon::kCheck   ? " done"
                                    : row.icon == Icon::kCross ? " missed"
                                                               : "";
        html_.Open("div",
                   {{"data-id", key},
                    {"class", std::string(row.is_compact ? "compact row" : "row") + verdict}});
        const bool pressed = html_.OpenControl(
            row.is_button ? "button" : "span", key,
            {{"aria-expanded", row.is_expanded ? AriaState(*row.is_expanded) : ""},
             {"aria-current", row.is_current ? "true" : ""}});
        html_.Add(row.is_replaced ? "del" : "span", Say(row.title));
        html_.Close();
        if (row.icon == Icon::kCheck && row.tag.empty())
            html_.Add("span", view.Say(_("done", "a lesson")), {{"class", "spoken"}});
        html_.Add("small", Say(row.tag), {{"class", ClassOfInk(row.ink)}});
        html_.Add("p", Say(row.text),
                  {{"class", row.is_replaced    ? "bad strong"
                             : row.link.empty() ? "muted"
                                                : ""}});
        html_.Add("p", Say(row.link), {{"class", "accent"}});
        html_.Close();
        return pressed;
    }

    bool Entered() override { return html_.TakeInput(id_ + " entered"); }

    // ---- Structure ----

    void NewLine() override {
        html_.Open("div", {{"class", "break"}});
        html_.Close();
    }

    void Group(const FormText& label) override {
        EndGroup();
        is_in_group_ = true;
        html_.Open("div", {{"data-id", Key(label, "group " + label.english())},
                           {"class", "group"},
                           {"role", "group"},
                           {"aria-label", Say(label)}});
        html_.Add("b", Say(label), {{"aria-hidden", "true"}});
        html_.Open("div", {{"class", "lines"}});
    }

    void EndGroup() override {
        radio_set_count_ += 1;
        if (!std::exchange(is_in_group_, false)) return;
        html_.Close();
        html_.Close();
    }

    void Indent(int levels) override {
        EndGroup();
        levels > 0 ? html_.Open("div", {{"class", "lines indented"}}) : html_.Close();
    }

    void Split(const std::vector<float>& widths, bool scrolls) override {
        EndGroup();
        html_.Open("div", {{"class", std::string(is_narrow() ? "stacked split" : "split") +
                                         (scrolls ? " scrolls" : "")}});
        const auto count = static_cast<float>(widths.size());
        const Vec2 outer = room();
        const bool is_stacked = is_narrow();
        const std::vector<float> pixels = PartWidths(widths);
        // The parts wait in reverse order, above a mark for the end of the split.
        rooms_.push_back({});
        for (auto width = pixels.rbegin(); width != pixels.rend(); ++width)
            rooms_.push_back(is_stacked ? Vec2{outer.x, outer.y / count} : Vec2{*width, outer.y});
        OpenPart();
    }

    void NextPart() override {
        EndGroup();
        html_.Close();
        rooms_.pop_back();
        OpenPart();
    }

    void EndSplit() override {
        EndGroup();
        html_.Close();
        html_.Close();
        while (rooms_.back() != Vec2{}) rooms_.pop_back();
        rooms_.pop_back();
    }

    void Footer() override {
        EndGroup();
        html_.Close();
        html_.Open("div", {{"class", "lines footer"}});
    }

    void ScrollHere() override {
        // Each request is a new element, to which the page scrolls once.
        html_.Open("div",
                   {{"class", "break here"}, {"data-id", std::to_string(ImGui::GetFrameCount())}});
        html_.Close();
    }

    [[nodiscard]] Vec2 room() const override { return rooms_.back(); }

    bool has_close_button = false;

  private:
    std::string Key(const FormText& label, const std::string& id = {}) {
        return id_ + " " + KeyOf(label, id);
    }

    void OpenPart() {
        html_.Open("div", {{"class", "lines"},
                           {"style", "flex-grow:" + std::to_string(std::lround(room().x))}});
    }

    void WriteCell(const TableCell& cell, bool is_heading) {
        char style[32] = "";
        if (const auto fill = cell.fill)
            std::snprintf(style, sizeof style, "background:#%02x%02x%02x", fill->r, fill->g,
                          fill->b);
        html_.Open(is_heading ? "th" : "td", {{"scope", is_heading ? "row" : ""},
                                              {"class", cell.fill ? "term" : ""},
                                              {"style", style}});
        html_.Text(Say(cell.text) + (cell.detail.empty() ? "" : " "));
        html_.Add("small", cell.detail);
        html_.Close();
    }

    [[nodiscard]] std::string SvgOf(const FormPicture& picture) const {
        constexpr double kMillimetersPerPixel = 25.4 / 96;
        const Rect area{{}, picture.size};
        // Only a display list clips.
        ImguiCanvas metrics(*ImGui::GetBackgroundDrawList(), view.fonts);
        DisplayList shapes(metrics);
        picture.draw(shapes, area);
        SvgCanvas svg(metrics);
        shapes.DrawOn(svg);
        return svg.File(area, static_cast<double>(area.width()) * kMillimetersPerPixel, "", "");
    }

    void WriteSvg(const FormPicture& picture) {
        struct WrittenSvg {
            Vec2 size{};
            ThemeKind theme{};
            std::string text{};
        };
        html_.Open("div", {{"aria-hidden", "true"}});
        if (picture.is_constant) {
            auto& svg =
                view.ViewState<std::map<std::string, WrittenSvg>>()[Say(picture.description)];
            if (svg.size != picture.size || svg.theme != view.ui.settings.theme)
                svg = {picture.size, view.ui.settings.theme, SvgOf(picture)};
            html_.Markup(svg.text);
        } else {
            html_.Markup(SvgOf(picture));
        }
        html_.Close();
    }

    HtmlWriter& html_;
    const std::string id_;
    const bool is_visible_;  // Otherwise the form is drawn too, and this is for screen readers.
    std::vector<Vec2> rooms_;
    int radio_set_count_ = 0;
    bool is_in_group_ = false;
};

// Returns the CSS that places a dialog as `BeginTitledDialog` would.
std::string StyleOfDialog(const FormDialog& dialog) {
    const DialogStyle& style = dialog.style;
    const auto margin = [](float alignment, float edge) {
        return alignment == edge ? " .5rem" : " auto";
    };
    std::string css = "width:" + CssLength(dialog.width + 32) +
                      ";margin:" + margin(style.alignment.y, 0) + margin(style.alignment.x, 1) +
                      margin(style.alignment.y, 1) + margin(style.alignment.x, 0);
    if (dialog.height > 0) css += ";height:" + CssLength(dialog.height + 64);
    if (!style.area) return css;
    const auto pixels = [](float length) { return std::to_string(std::lround(length)) + "px"; };
    const Vec2 rest = WindowSize() - style.area->max;
    return css + ";--top:" + pixels(style.area->min.y) + ";--right:" + pixels(rest.x) +
           ";--bottom:" + pixels(rest.y) + ";--left:" + pixels(style.area->min.x);
}

}  // namespace

void WriteFormDialog(const View& view, const FormDialog& dialog, bool is_new,
                     const DescribeForm& describe) {
    using Kind = DialogStyle::Kind;
    auto& page = view.ViewState<HtmlPage>();
    HtmlWriter html(page.input);
    html.Open("div", {{"class", dialog.style.kind == Kind::kPanel ? "form panel" : "form"},
                      {"data-id", raft::Trim(dialog.id, "#")},
                      {"data-style", StyleOfDialog(dialog)}});
    html.Add("h2", dialog.title.In(view.ui.settings.language), {{"id", "dialog-title"}});
    // The title and the footer take about a third of a dialog's height.
    const float height = std::min(dialog.height * view.theme.scale, WindowSize().y) * 0.7F;
    HtmlForm form(view, html, dialog.id, is_new, {DialogContentWidth(view, dialog.width), height},
                  /*is_visible=*/true);
    form.has_close_button = dialog.style.kind != Kind::kQuestion;
    if (form.has_close_button &&
        html.Button("close", "×", {{"class", "close"}, {"aria-label", view.Say(_("Close"))}})) {
        view.ui.CloseTopDialog();
        view.ui.needs_another_frame = true;
        return;
    }
    form.Write(describe);
    html.Close();
    page.parts[HtmlPage::kDialog] = html.Take();
}

void WriteScreenForm(const View& view, const ScreenForm& screen, bool is_new,
                     const DescribeForm& describe) {
    auto& html_page = view.ViewState<HtmlPage>();
    HtmlWriter html(html_page.input);
    html.Open("div",
              {{"class", std::string("form ") + screen.id},
               {"data-id", screen.id},
               {"style", screen.width_max > 0 ? "--width:" + CssLength(screen.width_max) : ""}});
    Vec2 room{screen.area.width() - 2 * view.theme.spacing.large, screen.area.height()};
    if (screen.width_max > 0) room.x = std::min(room.x, screen.width_max * view.theme.scale);
    HtmlForm(view, html, screen.id, is_new, room, html_page.layout != HtmlLayout::kDrawn)
        .Write(describe);
    html.Close();
    html_page.forms += html.Take();
}

}  // namespace render::views
