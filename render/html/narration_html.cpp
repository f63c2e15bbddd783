// A page of a lesson or scenario as HTML. The texts and buttons are those of the drawn strip.
#include <algorithm>
#include <array>
#include <cstdio>
#include <cstdlib>

#include "raft/base/text.h"
#include "raft/sim/commands/lesson_commands.h"
#include "render/actions/actions.h"
#include "render/actions/narration_actions.h"
#include "render/course/page_content.h"
#include "render/course/scrubber.h"
#include "render/html/html_page.h"
#include "render/panels/definitions.h"
#include "render/picture/parts/cluster_display.h"
#include "render/state/html_state.h"

namespace render::views {

namespace {

std::string_view ColorClass(const Theme& theme, Color color) {
    if (color == theme.text) return "plain";
    if (color == theme.text_muted) return "muted";
    if (color == theme.accent) return "accent";
    return color == theme.success ? "good" : "bad";
}

// Returns `text` with no-break spaces around each equals sign, so that "x = 2" stays on one line.
std::string WithWholeEquations(std::string text) {
    return raft::ReplaceAll(std::move(text), " = ", "\u00a0=\u00a0");
}

void WritePageText(const View& view, HtmlWriter& html, const PageText& text,
                   std::vector<const raft::course::GlossaryEntry*>& linked_terms) {
    const Narration& narration = view.app_state.narration;
    const std::string classes = std::string(ColorClass(view.theme, text.color)) +
                                (text.size_factor < 1 ? " minor" : "") +
                                (text.font == FontKind::kSemiBold ? " strong" : "") +
                                (text.continues_line ? " continues" : "");
    html.Open("p", {{"class", classes}});
    if (text.is_action) {
        if (html.Button("act", text.content, {{"class", "act"}})) AdvanceNarration(view);
    } else if (text.on_click) {
        if (html.Button("link " + text.content, text.content, {{"class", "quiet"}}))
            text.on_click(view);
    } else {
        WriteWithTerms(view, html, WithWholeEquations(text.content), linked_terms);
    }
    html.Close();
    // A caption repeats the announced events, and a page that is being left was announced before.
    const bool is_caption =
        narration.in_side_run && !IsOwnRun(view) && text.font == FontKind::kRegular;
    if (!is_caption && narration.state != Narration::State::kAnimating)
        AnnounceIfNew(view, text.content);
}

// Writes a choice such as "No. Log: [1:x=1 2:y=2]" with the bracketed part as log cells.
void WriteLogChoice(const View& view, HtmlWriter& html, std::string_view text) {
    const std::size_t open_bracket = text.find('[');
    html.Text(text.substr(0, open_bracket));
    const auto entries = text.substr(open_bracket + 1, text.find(']') - open_bracket - 1);
    if (raft::Trim(entries).empty()) html.Text(view.Say(_("empty")));
    for (const std::string_view entry : raft::SplitWords(entries)) {
        const raft::Term term = std::strtoull(entry.data(), nullptr, 10);
        const Color fill = view.theme.Term(HueOf(term)).fill;
        std::array<char, 32> style{};
        std::snprintf(style.data(), style.size(), "background:#%02x%02x%02x", fill.r, fill.g,
                      fill.b);
        html.Text(" ");
        html.Open("span", {{"class", "entry"}, {"style", style.data()}});
        html.Add("small", view.translator.Say(_("term {term}"), {{"term", std::to_string(term)}}));
        if (const std::size_t colon = entry.find(':'); colon != std::string_view::npos)
            html.Text(" " + std::string(entry.substr(colon + 1)));
        html.Close();
    }
}

void WriteChoiceLabel(const View& view, HtmlWriter& html, const Narration::Choice& choice) {
    const std::string text = view.translator.Say(choice.text);
    if (IsLogChoice(text)) {
        WriteLogChoice(view, html, text);
    } else {
        html.Text(WithWholeEquations(text));
    }
    if (!choice.detail.empty()) html.Add("small", " " + view.translator.Say(choice.detail));
}

void WriteJudgedChoices(const View& view, HtmlWriter& html,
                        const std::vector<Narration::Choice>& choices) {
    html.Open("ul", {{"class", "choices"}});
    for (const Narration::Choice& choice : choices) {
        const auto [css_class, verdict] =
            choice.is_correct && choice.was_chosen
                ? std::pair{"right chosen", _("your answer, correct")}
            : choice.is_correct      ? std::pair{"right", _("the correct answer")}
            : choice.is_partly_right ? std::pair{"partly", _("your answer, partly correct")}
            : choice.was_chosen      ? std::pair{"wrong", _("your answer, incorrect")}
                                     : std::pair{"muted", MsgId()};
        html.Open("li", {{"class", css_class}});
        WriteChoiceLabel(view, html, choice);
        if (!verdict.empty())
            html.Add("span", std::string(" (") + view.Say(verdict) + ")", {{"class", "spoken"}});
        html.Close();
    }
    html.Close();
}

void OpenChoices(const View& view, HtmlWriter& html, std::string_view css_class) {
    html.Open("div",
              {{"class", css_class}, {"role", "group"}, {"aria-label", view.Say(_("Choices"))}});
}

void WriteOfferedChoices(const View& view, HtmlWriter& html) {
    const Narration& narration = view.app_state.narration;
    const std::vector<int> digits = DigitsFor(narration.choices);
    OpenChoices(view, html, narration.is_multi_select ? "choices several" : "choices");
    for (std::size_t i = 0; i < narration.choices.size(); ++i) {
        const Narration::Choice& choice = narration.choices[i];
        const bool is_current_setting = IsCurrentSetting(view, choice);
        const bool is_toggle =
            narration.is_multi_select || choice.option_command || choice.is_selected;
        const bool has_key = digits[i] != kNoDigit && view.ui.settings.uses_single_key_shortcuts;
        // The page is part of the key, so that a second click cannot answer the next question.
        const bool pressed = html.OpenControl(
            "button", "choice " + std::to_string(narration.page) + " " + std::to_string(i),
            {{"class", choice.was_chosen ? "muted" : ""},
             {"aria-pressed", is_toggle ? AriaState(choice.is_selected || is_current_setting) : ""},
             {"data-digit", has_key ? std::to_string(digits[i]) : ""}});
        WriteChoiceLabel(view, html, choice);
        html.Close();
        if (pressed && !narration.solution_step) PickChoice(view, i);
    }
    html.Close();
}

// Writes a button for each object in the picture that could be the answer.
void WriteTargetChoices(const View& view, HtmlWriter& html) {
    const Narration& narration = view.app_state.narration;
    const bool is_toggle = narration.allows_multiple_selection;
    OpenChoices(view, html, is_toggle ? "choices targets several" : "choices targets");
    for (const TargetKind kind : {TargetKind::kServer, TargetKind::kEntry, TargetKind::kMessage}) {
        if (!view.AsksFor(kind)) continue;
        for (const Target& target : VisibleTargets(view, kind)) {
            if (kind == TargetKind::kEntry && narration.answer_log_server &&
                NodeAt(target.id) != *narration.answer_log_server)
                continue;
            const std::string name = TargetName(view, target);
            const bool is_selected = std::ranges::count(narration.selected_targets, target) > 0;
            if (html.Button("choice " + name + " " + std::to_string(target.id), name,
                            {{"aria-pressed", is_toggle ? AriaState(is_selected) : ""}}))
                view.PostIntent(Select{target});
        }
    }
    html.Close();
}

void WritePageNavigation(const View& view, HtmlWriter& html, const PageContent& content) {
    const Narration& narration = view.app_state.narration;
    html.Open("div", {{"class", "navigation"}});
    if (!content.back_label.empty() &&
        html.Button("back", content.back_label, {{"class", "quiet back"}}))
        view.PostIntent(PageRequest{PageRequest::Kind::kBack});
    // The button stays between two pages, so that it keeps the focus. It then skips the animation.
    const std::string label = narration.state == Narration::State::kAnimating
                                  ? view.Say(_("Continue", "to the next text"))
                                  : content.main_label;
    const char* const key = narration.state == Narration::State::kEnded ? "finish" : "next";
    if (!label.empty() && html.Button(key, label, {{"class", "primary"}}))
        narration.in_side_run ? ReturnToOrigin(view) : AdvanceNarration(view);
    html.Open("div");
    for (auto link = content.links.rbegin(); link != content.links.rend(); ++link) {
        if (html.Button(link->id, view.Say(link->label), {{"class", "quiet"}})) Follow(view, *link);
    }
    html.Close();
    html.Close();
}

void WriteStatusRow(const View& view, HtmlWriter& html) {
    html.Open("div", {{"class", "status"}});
    if (NeedsReturnButton(view) && !view.OnSlide() &&
        html.Button("return", view.Say(ReturnLabel(view)), {{"class", "quiet back"}}))
        ReturnToOrigin(view);
    const raft::course::Example& example = view.app_state.narration.example;
    const bool is_change = example.change != raft::course::Example::Change::kNone;
    AddAnnounced(view, html, "p", example.Label().In(view.ui.settings.language),
                 is_change ? "example changed" : "example");
    for (const StatusNote& note : StatusNotes(view, false)) {
        AddAnnounced(view, html, "p", (note.icon ? "⚠ " : "") + note.text,
                     ColorClass(view.theme, note.color));
    }
    html.Close();
}

std::string PageNumberText(const View& view) {
    if (const auto review = PositionInReview(view); review.number > 0) {
        return view.translator.Say(
            _("Question {n} of {all}"),
            {{"n", std::to_string(review.number)}, {"all", std::to_string(review.question_count)}});
    }
    const Narration& narration = view.app_state.narration;
    return view.translator.Say(
        _("Page {n} of {all}"),
        {{"n", std::to_string(narration.page)}, {"all", std::to_string(narration.page_count)}});
}

}  // namespace

void WriteNarration(const View& view, HtmlWriter& html) {
    const Narration& narration = view.app_state.narration;
    const PageContent content = PageContentOf(view);
    if (view.InLessonOrSlide()) WriteStatusRow(view, html);
    html.Open("div", {{"class", "narration"}});
    html.Add("h2",
             narration.is_scene && view.InLessonOrSlide() ? view.Say(_("Explanation"))
                                                          : PageNumberText(view),
             {{"class", "spoken"}, {"tabindex", "-1"}});
    if (HtmlLayoutOf(view) == HtmlLayout::kLesson) WriteScrubber(view, html);
    html.Open("div", {{"class", "texts"}});
    std::vector<const raft::course::GlossaryEntry*> linked_terms;
    for (const PageText& text : content.texts) WritePageText(view, html, text, linked_terms);
    if (narration.solution_step) AnnounceIfNew(view, content.texts.back().content);
    html.Close();
    if (content.offers_choices) {
        WriteOfferedChoices(view, html);
    } else if (view.subject.asks_for_target) {
        WriteTargetChoices(view, html);
    } else if (!content.choices.empty()) {
        WriteJudgedChoices(view, html, content.choices);
    }
    WritePageNavigation(view, html, content);
    html.Close();
}

}  // namespace render::views
