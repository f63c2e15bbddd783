// Fits a step's text into a caption, and puts the rest into the speaker notes.

#include "app/export/slides/slide_wording.h"

#include <algorithm>
#include <cstddef>
#include <memory>
#include <string_view>

#include "raft/base/text.h"
#include "raft/sim/commands/lesson_commands.h"
#include "raft/sim/script/command_table.h"
#include "render/course/course.h"

namespace app::exports {

namespace {

using views::kSlideCaptionSize;

std::size_t CaptionLines(std::string_view text, const SlideText& slide_text) {
    return slide_text.Wrap(text, {.size = kSlideCaptionSize}, kSlideWidth).size();
}

// A caption is as many whole sentences of the step's text as fit on two lines, and at least one. An
// open question, a solution, or the text of a summary step or a titled bookmark, is shown in full.
// A question or task is shown with its choices, and with its introduction if that fits. REQUIRES:
// the step has no slide title.
std::vector<std::string> CaptionOf(const SlideStep& step, const SlideText& slide_text,
                                   raft::Language language) {
    constexpr std::size_t kLinesMax = 4;
    const raft::course::Narration& page = step.page;
    std::vector<std::string> caption;
    std::size_t free_lines = kLinesMax;
    const auto add = [&](const std::string& text) {
        if (text.empty() || free_lines == 0) return;
        caption.push_back(
            slide_text.Shorten(text, {.size = kSlideCaptionSize}, kSlideWidth, free_lines));
        free_lines -= std::min(CaptionLines(text, slide_text), free_lines);
    };
    if (!page.prompt.empty() && !page.solution_was_shown) {
        const raft::explain::Translator translator = step.TranslatorFor(language);
        add(translator.Say(page.prompt));
        add(translator.Relabel(ChoicesText(page, language)));
        if (!step.text.empty() && CaptionLines(step.text, slide_text) <= free_lines)
            caption.insert(caption.begin(), step.text);
        return caption;
    }
    std::string text;
    for (const std::size_t end : raft::SentenceEnds(step.text)) {
        if (page.is_open_question || page.solution_was_shown || step.summary != nullptr ||
            !step.title.empty() || text.empty() ||
            CaptionLines(step.text.substr(0, end), slide_text) <= 2)
            text = step.text.substr(0, end);
    }
    add(text);
    return caption;
}

// Summarizes what has happened since the previous step.
std::string EventsText(const SlideStep& step, raft::explain::SummaryProgress& progress,
                       raft::Language language) {
    if (!step.previous_event) return "";
    const raft::explain::Summary summary =
        raft::explain::Summarize(step.run().history(), *step.previous_event, step.last_event, {},
                                 raft::explain::kSummaryStepsMax, &progress);
    raft::LocalizedText events;
    for (const raft::explain::SummaryStep& part : summary.steps)
        events = raft::sim::JoinSentences(events, part.text);
    if (events.empty()) return "";
    return raft::FormatText(_("Main events of this step: {events}"), {{"events", events}})
        .In(language);
}

// Returns the answer to the step's question or the solution of its task; "" if there is none.
std::string AnswerText(const SlideStep& step, raft::Language language) {
    std::string answer;
    if (step.page.state == raft::course::Narration::State::kTask) {
        raft::LocalizedText actions;
        for (const raft::sim::Command& command : step.page.solution) {
            if (KindOf(command) != raft::sim::CommandKind::kAction) continue;
            actions = raft::sim::JoinSentences(actions, raft::explain::SentenceOf(command));
        }
        answer = actions.In(language);
    } else {
        answer = RevealAnswer(step).answer.In(language);
    }
    if (answer.empty()) return "";
    return raft::FormatText(_("Answer: {answer}"), {{"answer", raft::LocalizedText(answer)}})
        .In(language);
}

}  // namespace

std::string ChoicesText(const raft::course::Narration& page, raft::Language language) {
    if (page.state != raft::course::Narration::State::kQuestion) return "";
    std::string text;
    for (std::size_t i = 0; i < page.choices.size(); ++i) {
        text += std::string(i > 0 ? "  (" : "(") + views::ChoiceLetter(i) + ") " +
                page.choices[i].text.In(language);
    }
    if (page.is_multi_select)
        text += "  " + raft::LocalizedText(_("Select all that apply.")).In(language);
    return text;
}

views::SlideContent SlideTextsOf(const SlideStep& step, const SlideText& slide_text,
                                 raft::Language language) {
    const raft::course::Narration& page = step.page;
    if (!page.slide.title.empty()) return views::SlideContentOf(page, step.TranslatorFor(language));
    // A script's title, such as "Replicated is not committed", could answer a question.
    const raft::LocalizedText title =
        page.is_open_question ? _("Question") : step.run().script().title;
    views::SlideContent slide{.title = title.In(language),
                              .caption = CaptionOf(step, slide_text, language)};
    if (!step.title.empty()) slide.title = step.title;
    std::size_t line_count = 0;
    for (const std::string& paragraph : slide.caption)
        line_count += CaptionLines(paragraph, slide_text);
    slide.has_long_caption = line_count > 2;
    return slide;
}

AnsweredPage RevealAnswer(const SlideStep& step) {
    const raft::course::Narration& page = step.page;
    if (page.state != raft::course::Narration::State::kQuestion || page.answer_chooses_rule ||
        page.asks_for_step)
        return {page};
    const std::unique_ptr<core::Run> run = step.run().Copy();
    run->lesson().NextPage();
    const raft::LocalizedText answer = run->lesson().lesson_runner().judged_answer().correct_answer;
    if (!answer.empty()) return {run->narration(), answer};
    // Without a slide title, the first request only closes the vote.
    run->lesson().NextPage();
    return {run->narration(), run->narration().judged_answer.correct_answer};
}

std::vector<std::string> NotesOf(const SlideStep& step, const std::string& state_description,
                                 raft::explain::SummaryProgress& progress,
                                 raft::Language language) {
    const raft::course::Narration& page = step.page;
    const raft::explain::Translator translator = step.TranslatorFor(language);
    std::vector<std::string> notes{step.text, translator.Say(page.prompt),
                                   translator.Relabel(ChoicesText(page, language))};
    std::vector<std::string> speaker_notes;
    for (const raft::sim::Script::Line& line : step.lines) {
        if (const auto* const note = line.command.As<raft::sim::SpeakerNote>())
            speaker_notes.push_back(translator.Say(note->text));
    }
    if (speaker_notes.empty() && page.slide.bullet_points.empty())
        speaker_notes = {translator.Relabel(EventsText(step, progress, language)),
                         state_description};
    notes.push_back(translator.Relabel(AnswerText(step, language)));
    notes.insert(notes.end(), speaker_notes.begin(), speaker_notes.end());
    std::erase(notes, "");
    return notes;
}

}  // namespace app::exports
