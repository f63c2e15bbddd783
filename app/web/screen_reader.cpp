// Builds screen reader announcements from lesson pages, notices and cluster events.

#include "app/web/screen_reader.h"

#include <utility>

#include "raft/sim/events/translator.h"
#include "render/views/course/lesson.h"
#include "render/views/course/review_page.h"
#include "render/views/views.h"

namespace app::web {

namespace {

std::string TextOf(const raft::course::Narration& narration,
                   const raft::sim::Translator& translator) {
    std::string text;
    const auto add = [&text](const std::string& line) {
        if (!line.empty()) text += (text.empty() ? "" : "\n") + line;
    };
    // A listener does not see the marks on the choices.
    raft::course::Narration::JudgedAnswer judged_answer = narration.judged_answer;
    judged_answer.choices.clear();
    add(translator.Say(views::VerdictText(judged_answer)));
    if (!narration.feedback.empty()) {
        add(translator.Say(narration.feedback));
        return text;
    }
    add(translator.Say(narration.text));
    add(translator.Say(narration.prompt));
    if (narration.requested_action) add(translator.Say(narration.requested_action->prompt));
    if (narration.in_side_run()) add(translator.Say(_("This is your own run.")));
    if (narration.is_multi_select) add(translator.Say(_("Select all that apply.")));
    const std::vector<int> digits = views::DigitsFor(narration.choices);
    for (std::size_t i = 0; i < narration.choices.size(); ++i) {
        const auto& choice = narration.choices[i];
        const std::string key =
            digits[i] == views::kNoDigit ? "" : std::to_string(digits[i]) + ": ";
        add(key + translator.Say(choice.text) + " " + translator.Say(choice.detail));
    }
    for (const auto& choice : narration.choices) {
        if (choice.is_selected)
            add(translator.Say(
                raft::FormatText(_("Selected: {answer}"), {{"answer", choice.text}})));
    }
    for (const raft::LocalizedText& hint : narration.hints) add(translator.Say(hint));
    if (narration.state == raft::course::Narration::State::kTaskDone)
        add(translator.Say(_("Task complete.")));
    if (narration.state == raft::course::Narration::State::kEnded) {
        add(translator.Say(views::ResultText(narration.score)));
        add(translator.Say(narration.takeaway));
        add(translator.Say(narration.next_lesson_teaser));
    }
    return text;
}

std::string TextOf(const raft::course::MockExam& exam, const raft::sim::Translator& translator) {
    if (exam.questions.empty()) return "";
    if (exam.page_index == exam.questions.size()) {
        return translator.Say(
            raft::FormatText(_("Your score: {right} of {all}"),
                             {{"right", exam.Score()}, {"all", exam.page_index}}));
    }
    const raft::course::Question& question = exam.questions[exam.page_index];
    raft::course::Narration page{.text = question.text, .prompt = question.figure.description};
    for (std::size_t i = 0; i < question.choices.size(); ++i)
        page.choices.push_back({.text = question.choices[i].text,
                                .is_selected = exam.selected_choices[exam.page_index][i]});
    if (!exam.is_submitted) return TextOf(page, translator);
    page.hints = {exam.IsRight(exam.page_index)      ? _("Correct.")
                  : exam.IsAnswered(exam.page_index) ? _("Incorrect.")
                                                     : _("Not answered."),
                  question.explanation};
    return TextOf(page, translator);
}

bool HasLine(const std::string& text, const std::string& line) {
    return ("\n" + text + "\n").find("\n" + line + "\n") != std::string::npos;
}

}  // namespace

std::string ScreenReaderFeed::TakeAnnouncements(session::Session& session,
                                                const views::UiState& ui) {
    const raft::sim::Translator translator(ui.language, ui.uses_classroom_names);
    std::string announcement;
    const auto add = [&](std::string& previous, std::string current) {
        // If the text has only grown, as by a hint, announce only the new part.
        const std::size_t announced_length =
            current.starts_with(previous + "\n") ? previous.size() + 1 : 0;
        if (current != previous && !current.empty())
            announcement += current.substr(announced_length) + "\n";
        previous = std::move(current);
    };
    add(announced_definition_, ui.IsOpen(views::Dialog::kDefinition)
                                   ? ui.definition.entry->definition.In(ui.language)
                                   : "");
    const raft::course::Narration narration = session.narration();
    // While a page is shown, the notice would repeat its text.
    if (narration.state == raft::course::Narration::State::kInactive) {
        add(announced_notice_, translator.Say(session.document().notice().text));
    }
    // Announce events only up to the current time, and not again after a seek.
    raft::sim::Story& story = session.document().story();
    const bool has_new_events = session.document().id() == session_id_ &&
                                story.last_event_id() > last_announced_event_ &&
                                !IsCoursePage(ui.page);
    // In a lesson, announce events only while the student controls the cluster.
    const bool student_in_control =
        narration.state == raft::course::Narration::State::kTask || narration.in_sandbox;
    const std::string text = TextOf(narration, translator);
    if (has_new_events && (narration.lesson_number.empty() || student_in_control)) {
        for (const raft::sim::StoryLine& line : story.Lines(false, translator)) {
            if (line.event.id <= last_announced_event_) continue;
            // Page texts also appear in the event list; skip those.
            if (!HasLine(text, line.sentence) && line.sentence != announced_notice_)
                announcement += line.sentence + "\n";
        }
    }
    session_id_ = session.document().id();
    last_announced_event_ = story.last_event_id();
    if (ui.page == views::Page::kReview) {
        std::string rules = translator.Say(views::ReviewSummary(ui));
        for (const raft::course::RuleCard& card : raft::course::RuleCards()) {
            if (!ui.review_state.ScheduleOf(card)) continue;
            for (const raft::LocalizedText& wording : {card.name, card.rule, card.rationale})
                rules.append("\n").append(translator.Say(wording));
        }
        add(announced_text_, rules);
        return announcement;
    }
    if (ui.page == views::Page::kMockExam) {
        add(announced_text_, TextOf(ui.mock_exam, translator));
        return announcement;
    }
    if (IsCoursePage(ui.page)) {
        add(announced_text_,
            translator.Say(_("Raftarium. Press Enter to open the next lesson, or use the "
                             "arrow keys to browse the course.")));
        return announcement;
    }
    if (narration.state != raft::course::Narration::State::kAnimating) add(announced_text_, text);
    // The reminder comes and goes during a task, which must not repeat the rest of the page.
    add(announced_reminder_, translator.Say(narration.unmet_goal_text));
    return announcement;
}

}  // namespace app::web
