// Lesson playback: look-ahead, animation pacing, answers, tasks and side runs.

#include "raft/course/lessons/lesson_runner.h"

#include <algorithm>
#include <span>
#include <variant>

#include "raft/course/lessons/choices.h"
#include "raft/course/lessons/requested_action.h"
#include "raft/course/lessons/script_pages.h"
#include "raft/course/practice/quiz.h"
#include "raft/sim/commands/history_commands.h"
#include "raft/sim/commands/message_commands.h"
#include "raft/sim/commands/setup_commands.h"
#include "raft/sim/commands/time_commands.h"
#include "raft/sim/history/history_script.h"
#include "raft/sim/history/recorded_lines.h"
#include "raft/sim/script/command_table.h"

namespace raft::course {

namespace {

void MarkOpenQuestion(Narration& narration, bool text_is_question) {
    const bool is_text_page =
        narration.state == Narration::State::kWaiting && narration.feedback.empty();
    narration.is_open_question =
        narration.state == Narration::State::kQuestion || (is_text_page && text_is_question);
    narration.asks_about_commit =
        narration.is_open_question && narration.IsAbout(sim::ScreenPart::kCommit);
}

// Look-ahead slices run in one call. No built-in lesson needs more.
constexpr std::size_t kSlicesPerCall = 25;
// Limits the messages considered for "be the server" questions.
constexpr std::size_t kArrivalsMax = 10'000;

}  // namespace

// ---- Finding pages ----

LessonRunner::LessonRunner(sim::Script script)
    : script_(std::make_shared<const sim::Script>(std::move(script))) {
    for (std::size_t i = 0; i < script_->lines.size(); ++i) {
        const sim::Script::Line& line = script_->lines[i];
        const bool is_text_page = SayIn(line) != nullptr && !AskedNext(*script_, i + 1);
        const bool is_prompt = line.command.Is<sim::Question, sim::Task, sim::ActionPrompt>();
        page_count_ += is_text_page || is_prompt ? 1 : 0;
    }
    const auto generates_pages = [](const sim::Script::Line& line) {
        return line.command.Is<sim::PlayAsServer>();
    };
    if (std::ranges::any_of(script_->lines, generates_pages)) CountGeneratedPages();
}

void LessonRunner::CountGeneratedPages() {
    LessonRunner copy = *this;
    sim::History history;
    sim::ScriptRunner runner(*script_);
    // A slow script must not delay its first page. Its page count then grows later.
    while (copy.active() && !copy.ended() && !copy.is_looking_ahead())
        copy.Continue({history, runner});
    page_count_ = copy.page_count_;
    generated_page_counts_ = std::move(copy.generated_page_counts_);
}

std::optional<LessonRunner::Page> LessonRunner::PageAt(std::size_t line) {
    const sim::Script::Line& executed_line = script_->lines[line];
    Page page{.end_line = line + 1};
    const sim::Say* const own_say = SayIn(executed_line);
    if (const sim::Say* const say = own_say != nullptr ? own_say : SayAbove(*script_, line)) {
        if (!say->text.english().empty()) page.text = say->text;
        page.text_is_question = say->is_question;
        page.departs_from_raft = say->departs_from_raft;
        page.subjects = say->subjects;
    }
    if (own_say != nullptr) {
        if (AskedNext(*script_, line + 1)) return std::nullopt;
    } else if (const auto* const act = executed_line.command.As<sim::ActionPrompt>()) {
        // Only a script that was put together without the parser can lack the action.
        if (page.end_line == script_->lines.size()) return std::nullopt;
        page.solution = {script_->lines[page.end_line].command};
        page.requested_action = Narration::RequestedAction{act->text, page.solution.front()};
    } else if (const auto* const question = executed_line.command.As<sim::Question>()) {
        page.kind = Page::Kind::kQuestion;
        page.prompt = question->text;
        page.subjects.insert(page.subjects.end(), question->subjects.begin(),
                             question->subjects.end());
        page.is_multi_select = question->is_multi_select;
        page.is_step = question->is_step;
        page.choices = ChoicesAfter(*script_, line);
        page.end_line += page.choices.size();
        page.tried_choices.resize(page.choices.size());
    } else if (executed_line.command.Is<sim::Task>()) {
        ReadTask(line, page);
    } else {
        return std::nullopt;
    }
    return page;
}

void LessonRunner::ReadTask(std::size_t line, Page& page) const {
    const sim::Task& task = *script_->lines[line].command.As<sim::Task>();
    page.kind = Page::Kind::kTask;
    page.prompt = task.text;
    page.goal = task.goal;
    page.allowed_keywords = task.allowed_keywords;
    page.opens_playing = task.opens_playing;
    page.line_after_task = page.end_line;
    while (page.line_after_task < script_->lines.size()) {
        const sim::Command& command = script_->lines[page.line_after_task++].command;
        if (command.Is<sim::EndOfTask>()) break;
        if (const auto* const hint = command.As<sim::Hint>()) page.hints.push_back(hint->text);
        if (const auto* const failure = command.As<sim::TaskFailure>())
            page.failures.push_back(*failure);
        if (const auto* const button = command.As<sim::OptionButton>())
            page.option_buttons.push_back(*button);
        page.solution.push_back(command);
        const std::string keyword = ForbiddenKeywordOf(command, page.allowed_keywords);
        if (!keyword.empty()) page.allowed_keywords.push_back(keyword);
    }
}

void LessonRunner::Resume(Run run) {
    auto& [history, runner] = run;
    const auto& lines = script_->lines;
    const auto executed = std::span(lines).first(
        runner.finished(history) ? lines.size() : runner.next_line_index(history));
    for (const sim::RecordedLine& line : FindRecordedLines(history, history.branch(), executed)) {
        std::optional<Page> page = PageAt(line.line_index);
        if (!page) continue;
        page->cursor = {history.branch(), line.position_after};
        page->is_finished =
            page->kind == Page::Kind::kTask && page->line_after_task <= executed.size();
        pages_.push_back(std::move(*page));
    }
    page_count_ = pages_.size();
    if (pages_.empty()) return;
    page_count_ +=
        LessonRunner(sim::Script{.lines = {lines.begin() + std::ssize(executed), lines.end()}})
            .page_count_;
    while (page_index_ + 1 < pages_.size() &&
           pages_[page_index_ + 1].cursor.position <= history.position())
        page_index_ += 1;
    CompletePages(history, 0, history.cursor());
    Arrive(run);
    if (!Is<OpenTask>()) return;
    // A goal can depend on any event since the task began.
    sim::History replay = history;
    replay.Go(current_page().cursor);
    Wait(replay);
    while (Is<OpenTask>() && replay.cluster().last_event() < history.cluster().last_event()) {
        const bool has_stepped = replay.StepEvent();
        CheckTask(replay);
        replay.ClearEvents();
        if (!has_stepped) break;
    }
}

struct LessonRunner::LookAheadState {
    sim::HistoryCursor start_cursor{};
    PaceRecorder pace;
    bool skips_animation = false;  // The page will be reached without animation.
    std::size_t slice_count = 0;   // Slices run so far.

    // After a `be` command: the student's server, the messages delivered to it, and the questions.
    struct Arrival {
        sim::EventId event_id = 0;
        sim::MessageId message_id = 0;
        Micros at = 0;
    };
    std::optional<NodeId> played_server{};
    std::vector<Arrival> arrivals{};
    std::optional<sim::HistoryCursor> end_cursor{};  // Set once all messages have arrived.
    std::size_t next_arrival = 0;
    std::vector<LocalizedText> explanations{};  // Explanations already given.
    std::vector<Page> question_pages{};

    void Take(const std::vector<sim::Event>& events);
};

void LessonRunner::LookAheadState::Take(const std::vector<sim::Event>& events) {
    if (!played_server) {
        // Skip the animation if the student has already waited for the simulation.
        skips_animation = skips_animation || slice_count >= kSlicesPerCall;
        if (!skips_animation) pace.Take(events);
        return;
    }
    for (const sim::Event& event : events) {
        const auto* const message = std::get_if<sim::MessageEvent>(&event.body);
        if (message != nullptr && message->fate == sim::MessageFate::kDelivered &&
            message->message.to == *played_server && arrivals.size() < kArrivalsMax) {
            arrivals.push_back({event.id, message->id, event.at});
        }
    }
}

void LessonRunner::RunAhead(Run run) {
    sim::History& history = run.history;
    if (!Is<LookingAhead>()) {
        // Before the first text there is nothing to see yet.
        state_ = std::make_shared<LookAheadState>(LookAheadState{
            .start_cursor = history.cursor(),
            .pace = PaceRecorder(history,
                                 MovingPartsAfter(*script_, run.runner.next_line_index(history))),
            .skips_animation = pages_.empty()});
    }
    const LookingAhead look_ahead = *As<LookingAhead>();
    std::optional<std::size_t> target_page;
    const std::uint64_t work_limit = history.total_work() + sim::kWorkPerFrameMax;
    while (!target_page) {
        target_page =
            look_ahead->end_cursor ? AskAsServer(run, *look_ahead) : LookAhead(run, *look_ahead);
        look_ahead->slice_count += 1;
        if (history.total_work() > work_limit)
            look_ahead->slice_count = std::max(look_ahead->slice_count, kSlicesPerCall);
        if (!target_page && look_ahead->slice_count >= kSlicesPerCall) return;
    }
    CompletePages(history, *target_page, look_ahead->start_cursor);
    const sim::HistoryCursor& destination_cursor = pages_[*target_page].cursor;
    if (look_ahead->skips_animation || !pages_[*target_page].shows_cluster ||
        destination_cursor.branch != look_ahead->start_cursor.branch ||
        destination_cursor.position == look_ahead->start_cursor.position) {
        pages_[*target_page].skips_animation = true;
        // Also if it is there already: a jump makes the views read the events that were skipped.
        history.Go(destination_cursor);
        page_index_ = *target_page;
        return Arrive(run);
    }
    Animation animation{.pace = look_ahead->pace.End(destination_cursor.position.at),
                        .target_page = *target_page};
    if (IsOnSlide(*script_, pages_[*target_page].end_line))
        pages_[*target_page].slide_pace = animation.pace;
    history.Go(look_ahead->start_cursor);
    state_ = std::move(animation);
}

std::optional<std::size_t> LessonRunner::LookAhead(Run run, LookAheadState& look_ahead) {
    using End = sim::ScriptRunner::Stop;
    auto& [history, runner] = run;
    End stop = runner.RunSlice(history, true);
    look_ahead.Take(history.cluster().events());
    history.ClearEvents();
    if (look_ahead.played_server) {
        if (stop != End::kReachedLimit && stop != End::kPauseHere)
            look_ahead.end_cursor = history.cursor();
        return std::nullopt;
    }
    look_ahead.skips_animation = look_ahead.skips_animation || stop == End::kJumped;
    const bool starts_new_cluster =
        stop == End::kAboutToJump && StartsNewCluster(*script_, runner.next_line_index(history));
    constexpr std::size_t kKeptBytesMax = std::size_t{128} << 20U;
    std::size_t retained_bytes = history.retained_bytes();
    for (std::size_t i = 0; starts_new_cluster && i < cluster_index_; ++i)
        retained_bytes += clusters_[i]->history.retained_bytes();
    if (starts_new_cluster && retained_bytes > kKeptBytesMax) {
        runner.RefuseNextLine(
            history,
            FormatText(
                _("the earlier clusters need too much memory to be kept, more than {most} MB; "
                  "split the script into several"),
                {{"most", kKeptBytesMax >> 20U}}));
        stop = End::kProblem;
    } else if (starts_new_cluster) {
        clusters_.resize(cluster_index_ + 2);
        SavedCluster saved{history, runner};
        // On returning to this cluster, the runner must execute that line afresh.
        saved.runner.Jump(saved.history, runner.next_line_index(history));
        clusters_[cluster_index_++] = std::make_shared<SavedCluster>(std::move(saved));
        cluster_changed_ = true;
    }
    std::optional<Page> next_page;
    if (stop == End::kFinished || stop == End::kProblem || history.is_budget_exhausted()) {
        next_page = Page{.kind = Page::Kind::kEnd, .end_line = script_->lines.size()};
    } else if (stop == End::kNarrated) {
        const std::size_t line = runner.next_line_index(history) - 1;
        const auto* const play_as_server = script_->lines[line].command.As<sim::PlayAsServer>();
        if (play_as_server != nullptr) look_ahead.played_server = play_as_server->server;
        next_page = PageAt(line);
    }
    if (!next_page) return std::nullopt;
    // If "leader" names no server, the script reports that when it reaches the action.
    if (auto& action = next_page->requested_action;
        action && NameLeader(history.cluster().simulation(), action->command).ok())
        action->targets = TargetsOfAction(action->command, history.cluster());
    next_page->cursor = history.cursor();
    next_page->cluster_index = cluster_index_;
    pages_.push_back(std::move(*next_page));
    return pages_.size() - 1;
}

std::optional<std::size_t> LessonRunner::AskAsServer(Run run, LookAheadState& look_ahead) {
    constexpr std::size_t kMessagesPerSlice = 10;
    auto& [history, runner] = run;
    for (std::size_t i = 0;
         i < kMessagesPerSlice && look_ahead.next_arrival < look_ahead.arrivals.size(); ++i) {
        const auto& [event_id, message_id, at] = look_ahead.arrivals[look_ahead.next_arrival++];
        const auto delivery_cursor = history.CursorOf(look_ahead.end_cursor->branch, event_id);
        if (!delivery_cursor) continue;
        history.Go(*delivery_cursor);
        if (!history.Do(sim::GoBack{}).ok()) continue;
        // Stop just before the message is delivered.
        if (history.now() + 1 < at) history.RunUntil(at - 1);
        for (const Question& question : QuizAbout(history.cluster(), message_id)) {
            const bool repeated =
                std::ranges::find(look_ahead.explanations, question.explanation) !=
                look_ahead.explanations.end();
            if (question.is_situation_independent && repeated) continue;
            look_ahead.explanations.push_back(question.explanation);
            Page page{.cluster_index = cluster_index_,
                      .cursor = history.cursor(),
                      .kind = Page::Kind::kQuestion,
                      .end_line = runner.next_line_index(history),
                      .prompt = question.text,
                      .played_server = look_ahead.played_server,
                      .message_id = message_id,
                      .explanation = question.explanation};
            for (const Question::Choice& choice : question.choices) {
                page.choices.push_back({.text = choice.text,
                                        .verdict = choice.is_correct
                                                       ? sim::Choice::Verdict::kRight
                                                       : sim::Choice::Verdict::kWrong});
                page.choice_details.push_back(choice.detail);
            }
            page.tried_choices.resize(page.choices.size());
            look_ahead.question_pages.push_back(std::move(page));
        }
    }
    if (look_ahead.next_arrival < look_ahead.arrivals.size()) return std::nullopt;
    history.Go(*std::exchange(look_ahead.end_cursor, std::nullopt));
    look_ahead.played_server.reset();
    look_ahead.arrivals.clear();
    const std::size_t first_page_index = pages_.size();
    std::size_t& count = generated_page_counts_[runner.next_line_index(history)];
    page_count_ -= std::exchange(count, look_ahead.question_pages.size());
    page_count_ += count;
    pages_.insert(pages_.end(), std::make_move_iterator(look_ahead.question_pages.begin()),
                  std::make_move_iterator(look_ahead.question_pages.end()));
    return look_ahead.question_pages.empty() ? std::nullopt : std::optional(first_page_index);
}

void LessonRunner::RestorePage(Run run, const Page& page) {
    if (page.cluster_index != cluster_index_) {
        clusters_.resize(std::max(clusters_.size(), cluster_index_ + 1));
        clusters_[cluster_index_] =
            std::make_shared<SavedCluster>(SavedCluster{run.history, run.runner});
        cluster_index_ = page.cluster_index;
        run.history.ReplaceWith(clusters_[cluster_index_]->history);
        run.runner = clusters_[cluster_index_]->runner;
        cluster_changed_ = true;
    }
    run.history.Go(page.cursor);
}

void LessonRunner::JumpTo(Run run, std::size_t page) {
    RestorePage(run, pages_[page]);
    // The text of a solved task describes its result.
    if (const auto& solved = pages_[page].solved_cursor) run.history.Go(*solved);
    page_index_ = page;
    Arrive(run);
}

void LessonRunner::MoveTo(Run run, std::size_t page) {
    sim::History& history = run.history;
    const sim::HistoryCursor from = current_page().solved_cursor.value_or(current_page().cursor);
    if (pages_[page].cluster_index != cluster_index_ || pages_[page].skips_animation ||
        pages_[page].solved_cursor || !GoesThrough(history, pages_[page].cursor, from))
        return JumpTo(run, page);
    const sim::HistoryCursor& to = pages_[page].cursor;
    if (to.branch != history.branch()) history.Go({to.branch, from.position});
    PaceRecorder pace(history);
    state_ = Animation{.pace = pages_[page].slide_pace.value_or(pace.End(to.position.at)),
                       .target_page = page};
}

void LessonRunner::Arrive(Run run) {
    has_returned_ = std::exchange(returns_on_arrival_, false);
    current_page().supposed_choice.reset();
    selected_targets_.clear();
    selected_choices_.assign(current_page().choices.size(), false);
    if (DisplayedPageIndex() != page_index_) RestorePage(run, pages_[DisplayedPageIndex()]);
    Wait(run.history);
}

void LessonRunner::Wait(const sim::History& history) {
    const Page& page = current_page();
    state_ = Waiting{};
    if (page.kind != Page::Kind::kTask || page.is_finished) return;
    state_ = OpenTask{.watch = {page.goal, page.failures, history.cluster().last_event()},
                      .is_running = page.opens_playing && paused_page_index_ != page_index_};
}

std::size_t LessonRunner::ShownPageIndex() const {
    if (const auto* const animation = As<Animation>()) return animation->target_page;
    return Is<LeftPage>() ? As<LeftPage>()->page_index : DisplayedPageIndex();
}

std::size_t LessonRunner::DisplayedPageIndex() const {
    if (!ended()) return page_index_;
    const auto main_line = std::ranges::find_if(script_->lines, [](const sim::Script::Line& line) {
        return SayIn(line) != nullptr && SayIn(line)->is_main_page;
    });
    const auto main_page = std::ranges::find_if(pages_, [&](const Page& page) {
        return std::cmp_greater(page.end_line, main_line - script_->lines.begin());
    });
    return main_page == pages_.end() ? page_index_
                                     : static_cast<std::size_t>(main_page - pages_.begin());
}

// ---- Time ----

void LessonRunner::Advance(Run run, Micros elapsed) {
    if (Is<SolutionPlayback>()) return AdvanceSolutionPlayback(run, elapsed);
    if (Is<OpenTask>()) return AdvanceTask(run.history, elapsed);
    auto* const animation = As<Animation>();
    if (animation == nullptr) return;
    animation->elapsed += elapsed;
    const std::optional<Micros> sim_time = animation->pace.SimTimeAt(animation->elapsed);
    if (!sim_time) return Finish(run);
    run.history.RunUntil(*sim_time);
}

void LessonRunner::AdvanceTask(sim::History& history, Micros real_elapsed) {
    OpenTask& task = *As<OpenTask>();
    if (!task.is_running) return;
    real_time_remainder_ += real_elapsed;
    const Micros slowdown =
        history.cluster().network().empty() ? kSlowdownWhenIdle : kSlowdownWithMessages;
    // A student who has solved the task should not have to wait long to hear it.
    constexpr Micros kWaitMax = 5 * kSecond;
    const Micros target_time =
        history.now() + std::max(real_time_remainder_ / slowdown,
                                 task.time_until_solved.value_or(0) * real_elapsed / kWaitMax);
    real_time_remainder_ %= slowdown;
    while (history.NextDue() && *history.NextDue() <= target_time) {
        task.is_running = history.StepEvent();  // It fails at a limit.
        CheckTask(history);
        if (!playing()) return;
    }
    history.RunUntil(target_time);
}

void LessonRunner::Finish(Run run) {
    sim::History& history = run.history;
    page_index_ = ShownPageIndex();
    const sim::HistoryCursor destination_cursor = current_page().cursor;
    while (history.position() < destination_cursor.position) {
        const auto due = history.NextDue();
        const sim::Position position_before = history.position();
        if ((due && *due <= destination_cursor.position.at) ||
            history.now() >= destination_cursor.position.at) {
            history.StepEvent();
        } else {
            history.RunUntil(destination_cursor.position.at);
        }
        if (history.position() == position_before) break;  // A limit was hit.
    }
    if (history.position() != destination_cursor.position) history.Go(destination_cursor);
    Arrive(run);
}

// ---- Navigation and answers ----

void LessonRunner::Continue(Run run) {
    if (!active()) return;
    if (Is<LookingAhead>()) return RunAhead(run);
    if (Is<Animation>()) return Finish(run);
    if (Is<SolutionPlayback>()) return EndSolutionPlayback(run);
    if (TaskFailed()) return RestartTask(run);
    if (!pages_.empty()) {
        Page& page = current_page();
        if (ended()) return;
        if (Is<Feedback>()) {
            state_ = Waiting{};
            if (!page.is_finished) return;
        } else if (std::ranges::count(selected_choices_, true) > 0) {
            return JudgeSelection(run);
        } else if (!selected_targets_.empty()) {
            return AnswerClicked(run);
        } else if (page.kind == Page::Kind::kQuestion && !page.is_finished) {
            if (page.is_step) return ShowAnswer(run);
            if (IsOnSlide(*script_, page.end_line) && RightChoice() && !AnsweredByClick(page) &&
                !ChoosesRules(page))
                return MarkAnswer(true);
            if (std::exchange(page.voting_closed, true)) ShowAnswer(run);
            return;
        } else if (page.kind == Page::Kind::kTask &&
                   // The student's solution was rewound, and no later page depends on it.
                   (!page.is_finished || (page_index_ + 1 == pages_.size() &&
                                          run.history.position() == page.cursor.position))) {
            NoteAttempt(false);
            if (PlaySolution(run)) return;  // Otherwise the script runs it, and reports any fault.
        }
        if (page_index_ + 1 < pages_.size()) return MoveTo(run, page_index_ + 1);
        if (page.kind == Page::Kind::kTask && page.is_finished) {
            run.runner.Jump(run.history, page.line_after_task);
            if (!page.solution_was_shown) run.runner.IgnoreFailures(run.history.branch());
        }
    }
    RunAhead(run);
}

void LessonRunner::MarkAnswer(bool is_marked) {
    if (is_marked) NoteAttempt(false);
    Page& page = current_page();
    page.is_answer_marked = page.is_finished = is_marked;
    page.verdict = is_marked ? Narration::Verdict::kShown : Narration::Verdict::kNone;
    page.chosen_index.assign(page.choices.size(), false);
}

void LessonRunner::ShowAnswer(Run run) {
    if (current_page().is_step) {
        const std::size_t step_page_index = page_index_;
        Answer(run, *RightChoice());
        pages_[step_page_index].verdict = Narration::Verdict::kNone;  // The student did not choose.
        return;
    }
    NoteAttempt(false);
    state_ = Waiting{};
    selected_targets_.clear();
    const std::size_t question_page_index = page_index_;
    if (current_page().is_multi_select) {
        for (std::size_t i = 0; i < selected_choices_.size(); ++i)
            selected_choices_[i] =
                current_page().choices[i].verdict == sim::Choice::Verdict::kRight;
        JudgeSelection(run);
    } else if (const SavedAnswer* const own = SavedAnswerOfPage();
               own != nullptr && own->choice_index < current_page().choices.size()) {
        Answer(run, own->choice_index);  // The lesson is being resumed.
    } else {
        Answer(run, RightChoice().value_or(0));
    }
    if (pages_[question_page_index].verdict == Narration::Verdict::kRight)
        pages_[question_page_index].verdict = Narration::Verdict::kShown;
}

void LessonRunner::JudgeSelection(Run run) {
    Page& page = current_page();
    page.chosen_index = std::exchange(selected_choices_, std::vector<bool>(page.choices.size()));
    // A wrong choice that was selected is a worse mistake than a right one that was missed.
    std::vector<std::size_t> mistakes;
    for (const bool was_selected : {true, false}) {
        for (std::size_t i = 0; i < page.choices.size(); ++i) {
            const bool is_correct = page.choices[i].verdict == sim::Choice::Verdict::kRight;
            if (page.chosen_index[i] == was_selected && is_correct != was_selected)
                mistakes.push_back(i);
        }
    }
    const std::size_t reported_choice = mistakes.empty() ? *RightChoice() : mistakes.front();
    NoteAttempt(mistakes.empty());
    page.verdict = mistakes.empty()                     ? Narration::Verdict::kRight
                   : page.chosen_index[reported_choice] ? Narration::Verdict::kWrong
                                                        : Narration::Verdict::kPartlyRight;
    const std::string scene_name = mistakes.empty() ? "" : page.choices[reported_choice].scene_name;
    page.is_finished = true;
    FollowVerdict(run, scene_name, page.choices[reported_choice].feedback);
}

bool LessonRunner::PlayScene(const std::string& name) {
    const auto scene = std::ranges::find(script_->scenes, name, &sim::Script::NamedScene::name);
    if (scene == script_->scenes.end()) return false;
    pending_scene_ = sim::Script{.lines = scene->lines};
    current_page().played_scene_names.push_back(name);
    return true;
}

std::optional<std::size_t> LessonRunner::OfferedWrongChoice() const {
    if (page_index_ == 0 || !Is<Waiting>() || current_page().verdict != Narration::Verdict::kNone)
        return std::nullopt;
    const Page& page = pages_[page_index_ - 1];
    if (page.verdict != Narration::Verdict::kRight) return std::nullopt;
    for (std::size_t i = 0; i < page.choices.size(); ++i) {
        const sim::Choice& choice = page.choices[i];
        if (choice.verdict != sim::Choice::Verdict::kRight && !choice.scene_name.empty() &&
            std::ranges::count(page.played_scene_names, choice.scene_name) == 0)
            return i;
    }
    return std::nullopt;
}

void LessonRunner::ShowWrongAnswer(Run run) {
    const auto choice_index = OfferedWrongChoice();
    if (!choice_index) return;
    JumpTo(run, page_index_ - 1);
    Page& page = current_page();
    page.supposed_choice = choice_index;
    PlayScene(page.choices[*choice_index].scene_name);
    if (!page.prompt.empty()) state_ = Feedback{page.prompt};
}

void LessonRunner::ContinueAfterScene(Run run) {
    if (!Is<Feedback>()) return;
    const Page& page = current_page();
    if (!page.is_finished || As<Feedback>()->text != page.prompt ||
        !ExplainedNext(*script_, page.end_line))
        return;
    returns_on_arrival_ = has_returned_;
    Continue(run);
}

void LessonRunner::FollowVerdict(Run run, const std::string& scene_name, LocalizedText feedback) {
    Page& page = current_page();
    page.supposed_choice.reset();
    const bool has_scene = PlayScene(scene_name);
    state_ = feedback.empty() ? State(Waiting{}) : Feedback{std::move(feedback)};
    if (!page.is_finished || Is<Feedback>()) return;
    if (page.is_step || (!has_scene && ExplainedNext(*script_, page.end_line)))
        return Continue(run);
    // The verdict is displayed with the question: the next page is about something else, or the
    // student may leave the scene early.
    if (!page.prompt.empty()) state_ = Feedback{page.prompt};
}

void LessonRunner::GoBack(Run run) {
    if (!active() || pages_.empty()) return;
    // Restarting a task discards the later pages, which must not cost the student's own solutions.
    const auto has_own_solution = [](const Page& page) {
        return page.solved_cursor && !page.solution_was_shown;
    };
    const bool takes_solution_back =
        Is<Waiting>() && current_page().solution_was_shown &&
        std::ranges::none_of(std::span(pages_).subspan(page_index_), has_own_solution);
    if (Is<SolutionPlayback>() || TaskFailed() || takes_solution_back) return RestartTask(run);
    const bool stays_on_page = Is<LookingAhead, Animation, Feedback>();
    if (!stays_on_page && current_page().is_answer_marked) return MarkAnswer(false);
    if (!stays_on_page && page_index_ == 0) return;
    JumpTo(run, stays_on_page ? page_index_ : page_index_ - 1);
}

bool LessonRunner::ReturnToPage(Run run, std::size_t number) {
    if (!active() || pages_.empty() || number == 0) return false;
    if (Is<SolutionPlayback>()) RestartTask(run);
    if (pages_.back().kind == Page::Kind::kEnd) number = std::min(number, pages_.size());
    if (number > pages_.size()) return false;
    if (number - 1 != page_index_ || Is<Animation>()) JumpTo(run, number - 1);
    return true;
}

bool LessonRunner::AnsweredByClick(const Page& page) {
    return std::any_of(page.choices.begin(), page.choices.end(),
                       [](const sim::Choice& choice) { return !choice.targets.empty(); });
}

bool LessonRunner::SelectsSeveral(const Page& page) {
    return std::any_of(page.choices.begin(), page.choices.end(), [](const sim::Choice& choice) {
        return choice.targets.servers.size() + choice.targets.entries.size() > 1;
    });
}

bool LessonRunner::ChoosesRules(const Page& page) {
    return std::any_of(page.choices.begin(), page.choices.end(),
                       [](const sim::Choice& choice) { return choice.injected_bug.has_value(); });
}

std::optional<BugSet> LessonRunner::ChosenBugs() const {
    std::optional<BugSet> bugs;
    for (const Page& page : pages_) {
        if (!ChoosesRules(page)) continue;
        if (!bugs) bugs.emplace();
        for (std::size_t i = 0; i < page.choices.size(); ++i) {
            if (page.tried_choices[i] && page.choices[i].injected_bug)
                bugs->Set(*page.choices[i].injected_bug, true);
        }
    }
    return bugs;
}

std::optional<std::size_t> LessonRunner::RightChoice() const {
    const auto& choices = current_page().choices;
    const auto correct_choice = std::find_if(
        choices.begin(), choices.end(),
        [](const sim::Choice& choice) { return choice.verdict == sim::Choice::Verdict::kRight; });
    if (correct_choice == choices.end()) return std::nullopt;
    return static_cast<std::size_t>(correct_choice - choices.begin());
}

namespace {

using Targets = std::vector<Target>;

Targets TargetsOf(const sim::ScreenTargets& screen_targets) {
    Targets targets;
    for (const NodeId server : screen_targets.servers) {
        targets.push_back({TargetKind::kServer, Number(server) - 1, 0});
    }
    for (const auto& entry : screen_targets.entries) {
        targets.push_back({TargetKind::kEntry, Number(entry.server) - 1, entry.index});
    }
    return targets;
}

// Returns the kinds of objects that `choices` name.
std::vector<TargetKind> TargetKindsOf(const std::vector<sim::Choice>& choices) {
    std::vector<TargetKind> kinds;
    for (const sim::Choice& choice : choices) {
        if (!choice.targets.servers.empty()) kinds.push_back(TargetKind::kServer);
        if (!choice.targets.entries.empty()) kinds.push_back(TargetKind::kEntry);
        if (choice.targets.message_filter) kinds.push_back(TargetKind::kMessage);
    }
    return kinds;
}

// Returns the server whose entries `choices` name, if several do and none names another's.
std::optional<NodeId> OnlyLogOf(const std::vector<sim::Choice>& choices) {
    std::vector<NodeId> servers;
    for (const sim::Choice& choice : choices) {
        for (const auto& entry : choice.targets.entries) servers.push_back(entry.server);
    }
    const bool is_one_log =
        servers.size() > 1 && std::ranges::count(servers, servers[0]) == std::ssize(servers);
    return is_one_log ? std::optional(servers[0]) : std::nullopt;
}

bool SameTargets(const Targets& a, const Targets& b) {
    return a.size() == b.size() && std::is_permutation(a.begin(), a.end(), b.begin());
}

}  // namespace

void LessonRunner::Answer(Run run, std::size_t which) {
    Page& page = current_page();
    if (!Is<Waiting, Feedback>() || page.kind != Page::Kind::kQuestion ||
        which >= page.choices.size())
        return;
    if (page.is_multi_select) {
        if (Is<Waiting>()) selected_choices_[which] = !selected_choices_[which];
        return;
    }
    const sim::Choice& choice = page.choices[which];
    page.clicked_targets = std::exchange(selected_targets_, {});
    if (ChoosesRules(page)) {
        SaveAnswer({.number = AnswerNumber(), .choice_index = which});
        page.tried_choices.assign(page.choices.size(), false);
        page.tried_choices[which] = page.is_finished = true;
        // A student who came back to change one answer has already given the others.
        const bool is_revising = pages_.back().kind == Page::Kind::kEnd;
        return is_revising ? MoveTo(run, pages_.size() - 1) : Continue(run);
    }
    page.tried_choices[which] = true;
    // A scene or the feedback on a button gives the answer away. Only a stray click and an
    // incomplete selection in the picture get another try: their feedback says where to look.
    const bool is_stray_click = choice.targets.empty() && !choice.feedback.empty() &&
                                choice.verdict == sim::Choice::Verdict::kWrong;
    // A click beside the one log in question is a slip, and no answer.
    if (!is_stray_click || !OnlyLogOf(page.choices))
        NoteAttempt(choice.verdict == sim::Choice::Verdict::kRight);
    const bool allows_retry = choice.text.empty() && choice.scene_name.empty() &&
                              (is_stray_click || choice.verdict == sim::Choice::Verdict::kHalf);
    page.is_finished =
        page.is_step ? choice.verdict == sim::Choice::Verdict::kRight : !allows_retry;
    page.chosen_index.assign(page.choices.size(), false);
    page.chosen_index[which] = true;
    page.verdict = choice.verdict == sim::Choice::Verdict::kRight ? Narration::Verdict::kRight
                   : choice.verdict == sim::Choice::Verdict::kHalf
                       ? Narration::Verdict::kPartlyRight
                       : Narration::Verdict::kWrong;
    // Trying another step is no mistake.
    if (page.is_step && !page.is_finished) page.verdict = Narration::Verdict::kShown;
    FollowVerdict(run, std::string(choice.scene_name),
                  page.played_server ? page.explanation : choice.feedback);
}

void LessonRunner::AnswerClicked(Run run) {
    const auto& choices = current_page().choices;
    auto found = std::find_if(choices.begin(), choices.end(), [&](const sim::Choice& choice) {
        return !choice.targets.empty() && SameTargets(TargetsOf(choice.targets), selected_targets_);
    });
    if (found == choices.end()) {
        found = std::find_if(choices.begin(), choices.end(), [](const sim::Choice& choice) {
            return choice.text.empty() && choice.targets.empty();
        });
    }
    if (found == choices.end()) return selected_targets_.clear();
    Answer(run, static_cast<std::size_t>(found - choices.begin()));
}

bool LessonRunner::AnswerByClick(Run run, const Target& target) {
    if (!Is<Waiting, Feedback>() || pages_.empty()) return false;
    const Page& page = current_page();
    if (page.kind != Page::Kind::kQuestion || !AnsweredByClick(page)) return false;
    // A finished question can be answered again after Back, like one with buttons.
    if (page.is_finished && Is<Feedback>()) return false;
    // A click on an entry can select its server. Any other object of the wrong kind is ignored.
    const std::vector<TargetKind> kinds = TargetKindsOf(page.choices);
    if (std::ranges::count(kinds, target.kind) == 0) {
        return target.kind != TargetKind::kEntry ||
               AnswerByClick(run, {TargetKind::kServer, target.id, 0});
    }
    const sim::InFlightMessage* const flight = target.kind == TargetKind::kMessage
                                                   ? run.history.cluster().network().Find(target.id)
                                                   : nullptr;
    for (std::size_t i = 0; i < page.choices.size() && flight != nullptr; ++i) {
        const auto& message_filter = page.choices[i].targets.message_filter;
        if (!message_filter || !sim::Matches(*message_filter, flight->message)) continue;
        Answer(run, i);
        return true;
    }
    const auto clicked = std::find(selected_targets_.begin(), selected_targets_.end(), target);
    if (clicked != selected_targets_.end()) {
        selected_targets_.erase(clicked);
    } else {
        selected_targets_.push_back(target);
    }
    if (!SelectsSeveral(page) && !selected_targets_.empty()) AnswerClicked(run);
    return true;
}

void LessonRunner::ShowHint() {
    if (pages_.empty()) return;
    current_page().shown_hint_count =
        std::min(current_page().shown_hint_count + 1, current_page().hints.size());
}

std::optional<sim::Script> LessonRunner::TakeScene() {
    return std::exchange(pending_scene_, std::nullopt);
}

// ---- Building the narration ----

namespace {

// Removes the screen parts that need the script, and adds those needed to run the cluster.
void AdaptToSideRun(std::vector<sim::ScreenPart>& parts) {
    std::erase(parts, sim::ScreenPart::kWaiting);
    parts.insert(parts.end(),
                 {sim::ScreenPart::kRing, sim::ScreenPart::kLinks, sim::ScreenPart::kTimers,
                  sim::ScreenPart::kClients, sim::ScreenPart::kLost});
}

}  // namespace

std::optional<LessonRunner::Way> LessonRunner::WayToPage(const sim::History& history) const {
    if (pages_.empty() || Is<LookingAhead, SolutionPlayback, LeftPage>()) return std::nullopt;
    const std::size_t index = Is<Animation>() ? ShownPageIndex() : page_index_;
    const Page& page = pages_[index];
    const auto& parts = page.visible_parts;
    if (!page.shows_cluster || (parts && std::ranges::count(*parts, sim::ScreenPart::kWaiting) > 0))
        return std::nullopt;
    const sim::HistoryCursor to = Is<Animation>() ? page.cursor : history.cursor();
    const bool has_moved_on = to.position != page.cursor.position;
    if (has_moved_on && page.kind == Page::Kind::kTask && page.is_finished)
        return Way{to.branch, page.cursor.position, to.position};
    if (has_moved_on || (Is<OpenTask>() && playing()) || index == 0 ||
        page.kind == Page::Kind::kEnd)
        return std::nullopt;
    const Page& previous = pages_[index - 1];
    if (previous.cluster_index != page.cluster_index || !GoesThrough(history, to, previous.cursor))
        return std::nullopt;
    return Way{to.branch, previous.cursor.position, to.position,
               page.text_is_question || (page.kind == Page::Kind::kQuestion && !page.is_finished)};
}

void LessonRunner::CompletePages(const sim::History& history, std::size_t first,
                                 const sim::HistoryCursor& seen) {
    using View = sim::SlideTitle::View;
    Example example = first > 0 ? pages_[first - 1].example
                                : Example{.is_numbered = HasSeveralExamples(*script_)};
    // During a task, the run has advanced beyond the page's cursor.
    if (first > 0 && pages_[first - 1].kind == Page::Kind::kTask) example.cursor = seen;
    for (Page& page : std::span(pages_).subspan(first)) {
        const Narration::Slide slide =
            page.kind == Page::Kind::kEnd ? Narration::Slide() : SlideAt(*script_, page.end_line);
        page.shows_cluster = slide.bullet_points.empty() &&
                             slide.view_id != NameOf(View::kArchitecture) &&
                             slide.view_id != NameOf(View::kJointConsensus);
        // A script that has failed ends before its last cluster.
        const bool ends_here = page.kind == Page::Kind::kEnd && first > 0 &&
                               pages_[first - 1].shows_cluster &&
                               page.cluster_index == pages_[first - 1].cluster_index;
        const auto cluster_id =
            ends_here ? example.cluster_id : ClusterCountAt(*script_, page.end_line);
        if (page.shows_cluster) example = example.Next(cluster_id, history, page.cursor);
        page.example = example;
        page.visible_parts = PartsAt(*script_, page.end_line);
        page.example_parts = ExampleParts(*script_, page.end_line);
    }
}

Example LessonRunner::CurrentExample() const {
    const Page& page = pages_[ShownPageIndex()];
    if (!page.shows_cluster) return {};
    Example example = page.example;
    const bool has_moved_on = Is<Animation, LeftPage, SolutionPlayback, Feedback>() ||
                              (page.kind == Page::Kind::kTask && page.is_finished);
    if (has_moved_on) example.change = Example::Change::kNone;
    if (DisplayedPageIndex() != page_index_) {
        // The closing page repeats an earlier picture, unless that is still the current one.
        const Example& last = pages_[page_index_ - 1].example;
        const bool is_same = last.number == example.number &&
                             last.cursor.branch == example.cursor.branch &&
                             last.cursor.position == example.cursor.position;
        example.change = is_same ? Example::Change::kNone : Example::Change::kBackInTime;
    }
    if (has_returned_ && !Is<Animation, LeftPage, SolutionPlayback>())
        example.change = Example::Change::kBackInTime;
    return example;
}

Narration::JudgedAnswer LessonRunner::JudgedAt(const Page& page) {
    Narration::JudgedAnswer judged{.verdict = page.verdict,
                                   .is_multi_select = page.is_multi_select};
    if (page.verdict == Narration::Verdict::kNone) return judged;
    judged.question = page.prompt;
    judged.allows_retry = !page.is_finished;
    if (page.is_finished) judged.correct_answer = DescribeRightChoices(page.choices);
    if (page.is_finished && page.verdict != Narration::Verdict::kShown)
        judged.missed_part =
            DescribeMissedPart(page.choices, page.chosen_index, page.clicked_targets);
    if (page.is_finished && page.verdict == Narration::Verdict::kWrong)
        judged.clicked_answer = DescribeTargets(page.clicked_targets);
    if (AnsweredByClick(page)) return judged;
    for (std::size_t i = 0; i < page.choices.size(); ++i) {
        const sim::Choice& choice = page.choices[i];
        judged.choices.push_back(
            {.text = choice.text,
             .detail = i < page.choice_details.size() ? page.choice_details[i] : LocalizedText(),
             .was_chosen = page.chosen_index[i] &&
                           (page.verdict != Narration::Verdict::kShown || !page.is_finished),
             // Until the question is finished, only the student's own selection is marked.
             .is_correct = (page.is_finished || page.chosen_index[i]) &&
                           choice.verdict == sim::Choice::Verdict::kRight,
             .is_partly_right =
                 page.chosen_index[i] && choice.verdict == sim::Choice::Verdict::kHalf});
    }
    return judged;
}

static Narration::JudgedAnswer WithoutRightAnswer(Narration::JudgedAnswer answer) {
    answer.correct_answer = {};
    for (auto& choice : answer.choices) choice.is_correct = choice.is_correct && choice.was_chosen;
    return answer;
}

Narration::JudgedAnswer LessonRunner::AnswerOfScene() const {
    const Page& page = current_page();
    if (!page.supposed_choice) return WithoutRightAnswer(JudgedAt(page));
    return {
        .verdict = Narration::Verdict::kShown,
        .question = FormatText(_("{question} If you had answered “{answer}”:"),
                               {{"question", page.prompt},
                                {"answer", DescribeChoice(page.choices[*page.supposed_choice])}})};
}

void LessonRunner::AddPromptTo(Narration& narration) const {
    const Page& page = current_page();
    for (std::size_t line = page_start_line(); line < page_end_line(); ++line) {
        if (const auto* const say = script_->lines[line].command.As<sim::Say>())
            narration.is_invitation = say->is_invitation;
    }
    narration.prompt = page.prompt;
    narration.requested_action = page.requested_action;
    narration.allows_multiple_selection = SelectsSeveral(page);
    narration.is_multi_select = page.is_multi_select;
    narration.voting_closed = page.voting_closed;
    narration.offers_answer = page.verdict != Narration::Verdict::kNone && !page.is_finished;
    narration.asks_for_step = page.is_step && !page.is_finished;
    narration.answer_chooses_rule = ChoosesRules(page);
    narration.selected_targets = selected_targets_;
    narration.answer_target_kinds = TargetKindsOf(page.choices);
    narration.answer_log_server = OnlyLogOf(page.choices);
    for (std::size_t i = 0; i < page.choices.size() && !AnsweredByClick(page); ++i) {
        const sim::Choice& choice = page.choices[i];
        // A chosen rule stays in force, so it is shown as selected and not as tried.
        const bool is_chosen_rule = page.tried_choices[i] && ChoosesRules(page);
        narration.choices.push_back(
            {.text = choice.text,
             .detail = i < page.choice_details.size() ? page.choice_details[i] : LocalizedText(),
             .was_chosen = page.tried_choices[i] && !is_chosen_rule &&
                           choice.verdict != sim::Choice::Verdict::kRight,
             .is_correct = page.is_finished && choice.verdict == sim::Choice::Verdict::kRight,
             .is_selected =
                 is_chosen_rule || (i < selected_choices_.size() && selected_choices_[i])});
    }
    for (const sim::OptionButton& button : page.option_buttons) {
        if (!page.is_finished)
            narration.choices.push_back({.text = button.text, .option_command = button.option});
    }
    if (!page.is_finished) {
        narration.hints.assign(page.hints.begin(), page.hints.begin() + static_cast<std::ptrdiff_t>(
                                                                            page.shown_hint_count));
    }
    narration.solution = page.solution;
    if (ended()) narration.chosen_bugs = ChosenBugs();
    narration.has_more_hints = page.shown_hint_count < page.hints.size();
    narration.allowed_keywords = page.allowed_keywords;
    narration.solution_was_shown = page.solution_was_shown;
    if (const auto* const task = As<OpenTask>())
        narration.setting_feedback = task->setting_feedback;
}

void LessonRunner::AddFeedbackTo(Narration& narration) const {
    const Page& page = current_page();
    narration.feedback = As<Feedback>()->text;
    narration.task_failed = TaskFailed();
    narration.judged_answer = JudgedAt(page);
    // The right answer is given once, on the page that explains it.
    const bool is_missed = page.verdict == Narration::Verdict::kWrong ||
                           page.verdict == Narration::Verdict::kPartlyRight;
    if (is_missed && narration.feedback != page.prompt && !page.played_server &&
        ExplainedNext(*script_, page.end_line))
        narration.judged_answer = WithoutRightAnswer(narration.judged_answer);
    narration.state = Narration::State::kWaiting;
    narration.selected_targets = page.clicked_targets;
    const auto right_choice = RightChoice();
    if (page.verdict != Narration::Verdict::kWrong || !right_choice) return;
    const Targets right_targets = TargetsOf(page.choices[*right_choice].targets);
    for (const Target& target : page.clicked_targets) {
        if (std::ranges::count(right_targets, target) == 0)
            narration.wrong_targets.push_back(target);
    }
}

bool LessonRunner::DepartsFromRaft() const {
    const std::size_t last = DisplayedPageIndex();
    return std::ranges::any_of(std::span(pages_).first(last + 1), [&](const Page& page) {
        return page.cluster_index == cluster_index_ && page.departs_from_raft;
    });
}

static void AdaptNarrationToSideRun(Narration& narration, Micros start_time) {
    auto& parts = narration.visible_parts;
    if (!parts) return;
    if (!narration.slide.title.empty() &&
        std::ranges::count(*parts, sim::ScreenPart::kClients) == 0)
        narration.first_shown_request_time = start_time;
    AdaptToSideRun(*parts);
    if (narration.slide.title.empty()) return;
    // The captions name terms, commits and their causes, whatever the slide has left out.
    parts->insert(parts->end(),
                  {sim::ScreenPart::kTerms, sim::ScreenPart::kCommit, sim::ScreenPart::kTally,
                   sim::ScreenPart::kMajorities, sim::ScreenPart::kCheck});
    // Show the votes, because the slide's annotations about them no longer apply.
    if (std::ranges::count(*parts, sim::ScreenPart::kLogs) > 0)
        parts->push_back(sim::ScreenPart::kVotes);
}

// A request that a follower refuses changes nothing but its client, so a task that allows requests
// shows those that are sent after `start_time`, even if its page has no clients.
static void ShowStudentRequests(Narration& narration, Micros start_time) {
    auto& parts = narration.visible_parts;
    const bool allows_requests = narration.TaskAllows("put") || narration.TaskAllows("get");
    if (!allows_requests || !parts || std::ranges::count(*parts, sim::ScreenPart::kClients) > 0)
        return;
    parts->push_back(sim::ScreenPart::kClients);
    narration.first_shown_request_time = start_time;
}

// Returns whether a chosen answer is not right, and has feedback or a scene that says so.
static bool HasRefutedChoice(const std::vector<sim::Choice>& choices,
                             const std::vector<bool>& is_chosen) {
    for (std::size_t i = 0; i < is_chosen.size(); ++i) {
        const sim::Choice& choice = choices[i];
        if (is_chosen[i] && choice.verdict != sim::Choice::Verdict::kRight &&
            (!choice.feedback.empty() || !choice.scene_name.empty()))
            return true;
    }
    return false;
}

void LessonRunner::AddPictureTo(Narration& narration) const {
    const Page& shown = pages_[ShownPageIndex()];
    narration.visible_parts = shown.visible_parts;
    narration.example_parts = shown.example_parts;
    narration.departs_from_raft = DepartsFromRaft();
    narration.example = CurrentExample();
    if (!ended()) narration.slide = SlideAt(*script_, shown.end_line);
}

Narration LessonRunner::CurrentNarration() const {
    Narration narration{.page_count = page_count_, .in_side_run = Is<LeftPage>()};
    if (Is<LookingAhead>()) narration.state = Narration::State::kAnimating;
    if (pages_.empty()) return narration;
    const Page& page = current_page();
    const auto line = pages_[ShownPageIndex()].end_line;
    AddPictureTo(narration);
    narration.page = std::min(page_index_ + 1, page_count_);
    narration.can_go_back = page_index_ > 0 || Is<Animation, Feedback>() || page.is_answer_marked ||
                            page.solution_was_shown;
    if (const auto* const left = As<LeftPage>()) {
        AdaptNarrationToSideRun(narration, left->start.at);
        return narration;
    }
    narration.allows_side_run = AllowsSideRun();
    narration.side_run_awaits_answer = !narration.allows_side_run && HasClusterForSideRun() &&
                                       current_page().kind == Page::Kind::kQuestion;
    if (!ended() && page_index_ > 0 && page.example.change == Example::Change::kNone &&
        pages_[page_index_ - 1].cluster_index == page.cluster_index)
        narration.previous_page_time = pages_[page_index_ - 1].cursor.position.at;
    // The text above a task describes the state before it.
    const bool is_solved = page.kind == Page::Kind::kTask && page.is_finished;
    narration.text = is_solved ? FeedbackOnTask(*script_, page.line_after_task) : page.text;
    narration.subjects = pages_[ShownPageIndex()].subjects;
    using Shown = Narration::State;
    if (const auto* const playback = As<SolutionPlayback>()) {
        AddPromptTo(narration);
        narration.solution_step = playback->steps.front().action;
        narration.selected_targets = playback->steps.front().targets;
        narration.state = Shown::kAnimating;
        return narration;
    }
    // The text after a question explains its answer. A new question keeps only the verdict.
    if (Is<Animation>()) narration.judged_answer = JudgedAt(page);
    if (!Is<Animation>() && page_index_ > 0 && !pages_[page_index_ - 1].played_server &&
        ExplainedNext(*script_, pages_[page_index_ - 1].end_line) &&
        page.verdict == Narration::Verdict::kNone) {
        const Page& question_page = pages_[page_index_ - 1];
        narration.judged_answer = JudgedAt(question_page);
        // Feedback or a scene gave the verdict. Here it would seem to refer to this text.
        if (HasRefutedChoice(question_page.choices, question_page.chosen_index))
            narration.judged_answer.verdict = Narration::Verdict::kShown;
        if (page.kind != Page::Kind::kText || page.requested_action)
            narration.judged_answer.choices.clear();
        if (const auto offered = OfferedWrongChoice())
            narration.offered_wrong_answer = DescribeChoice(question_page.choices[*offered]);
    }
    if (Is<Animation, LookingAhead>()) {
        narration.state = Shown::kAnimating;
        narration.has_unseen_future = HasUnseenFuture();
        return narration;
    }
    narration.played_server = page.played_server;
    narration.message_id = page.message_id;
    if (!is_solved) narration.highlighted_targets = FocusAt(*script_, line);
    narration.lesson_link = PageLinkAt(*script_, page.end_line);
    narration.why_not_goal = GoalAt(*script_, page.end_line);
    narration.state = ended()                              ? Shown::kEnded
                      : page.kind == Page::Kind::kText     ? Shown::kWaiting
                      : page.kind == Page::Kind::kQuestion ? Shown::kQuestion
                      : page.is_finished                   ? Shown::kTaskDone
                                                           : Shown::kTask;
    AddPromptTo(narration);
    ShowStudentRequests(narration, page.cursor.position.at);
    if (Is<Feedback>()) AddFeedbackTo(narration);
    MarkOpenQuestion(narration, page.text_is_question);
    return narration;
}

// ---- Tasks and side runs ----

namespace {

// Creates a branch named `name` plus the first free number, such as "try-1".
void BranchOff(sim::History& history, const std::string& name) {
    for (int number = 1; number < 1000; ++number) {
        const sim::MakeBranch branch{name + std::to_string(number)};
        if (history.Do(branch).ok()) return;
    }
}

}  // namespace

void LessonRunner::RestartTask(Run run) {
    auto& [history, runner] = run;
    pages_.resize(page_index_ + 1);
    Page& page = current_page();
    const bool goes_back = history.position() != page.cursor.position;
    RestorePage(run, page);
    // The lines after the task will run again, and a bookmark cannot be set twice.
    for (std::size_t i = page.line_after_task;
         i < script_->lines.size() && !StartsNewCluster(*script_, i); ++i) {
        if (const auto* const bookmark = script_->lines[i].command.As<sim::SetBookmark>())
            static_cast<void>(history.Do(sim::RemoveBookmark{bookmark->name}));
    }
    if (!history.at_end()) {
        runner.Follow(history, std::nullopt);
        // A new branch keeps the script position of its fork point.
        BranchOff(history, "again-");
        runner.Follow(history, std::nullopt);
        page.cursor = history.cursor();
    }
    page.is_finished = page.solution_was_shown = false;
    page.solved_cursor.reset();
    Arrive(run);
    has_returned_ = goes_back;
}

void LessonRunner::RevealAnswer(Run run) {
    if (Is<Waiting, Feedback>() && !pages_.empty() &&
        current_page().kind == Page::Kind::kQuestion && !current_page().is_finished)
        ShowAnswer(run);
}

bool LessonRunner::PlaySolution(Run run) {
    // Long enough to read what the action is, and to find its target.
    constexpr Micros kDisplayTimePerAction = 1500 * kMillisecond;
    auto& [history, runner] = run;
    RestartTask(run);
    const auto script_branch = runner.BranchAtScript(history);
    const sim::EventId event_limit = history.cluster().last_event() + sim::kQuickCheckEvents;
    std::vector<ShownStep> steps;
    ShownStep step;
    bool has_failed = false;
    for (const sim::Command& command : current_page().solution) {
        step.from = history.cursor();
        if (sim::KindOf(command) == sim::CommandKind::kAction) {
            step.action = command;
            step.targets = TargetsOfAction(command, history.cluster());
            step.display_time = kDisplayTimePerAction;
            has_failed = !history.Do(command).ok();
        } else if (sim::KindOf(command) == sim::CommandKind::kTime) {
            const sim::History::IncrementalRun incremental_run = history.Begin(command);
            const bool finished = incremental_run.advance(history, event_limit);
            if (!finished) history.CancelRun(incremental_run);
            has_failed = !finished || !history.TakeFailure().ok();
            step.targets.clear();
            step.display_time =
                std::clamp((history.now() - step.from.position.at) * kSlowdownWithMessages,
                           kSecond / 2, kAnimationMax);
        } else {
            // Later lines may depend on such a command, as on a bookmark.
            has_failed = sim::KindOf(command) != sim::CommandKind::kLesson &&
                         sim::KindOf(command) != sim::CommandKind::kQuestion;
            if (!has_failed) continue;
        }
        if (has_failed) break;
        step.to = history.cursor();
        steps.push_back(step);
    }
    runner.Follow(history, script_branch);
    history.ClearEvents();
    if (has_failed || steps.empty()) {
        RestartTask(run);
        return false;
    }
    history.Go(current_page().cursor);
    state_ = SolutionPlayback{std::move(steps)};
    return true;
}

void LessonRunner::AdvanceSolutionPlayback(Run run, Micros elapsed) {
    SolutionPlayback& playback = *As<SolutionPlayback>();
    const ShownStep& step = playback.steps.front();
    playback.elapsed += elapsed;
    if (playback.elapsed < step.display_time) {
        const Micros length = step.to.position.at - step.from.position.at;
        if (length > 0)
            run.history.RunUntil(step.from.position.at +
                                 length * playback.elapsed / step.display_time);
        // An action's target is marked first, and then its effect is shown.
        if (length == 0 && 3 * playback.elapsed > step.display_time &&
            run.history.position() != step.to.position)
            run.history.Go(step.to);
        return;
    }
    if (playback.steps.size() == 1) return EndSolutionPlayback(run);
    run.history.Go(step.to);
    playback.elapsed = 0;
    playback.steps.erase(playback.steps.begin());
}

void LessonRunner::EndSolutionPlayback(Run run) {
    Page& page = current_page();
    page.solved_cursor = As<SolutionPlayback>()->steps.back().to;
    page.is_finished = page.solution_was_shown = true;
    JumpTo(run, page_index_);
}

void LessonRunner::TryAgain(Run run) {
    if (!active() || pages_.empty()) return;
    if (current_page().kind == Page::Kind::kTask) RestartTask(run);
}

bool LessonRunner::IsRequestedAction(const sim::Command& command,
                                     const sim::Cluster& cluster) const {
    if (pages_.empty() || Is<Animation, LookingAhead, LeftPage>()) return false;
    const auto& action = current_page().requested_action;
    return action && IsSameAction(command, action->command, cluster);
}

bool LessonRunner::HasClusterForSideRun() const {
    if (pages_.empty() || Is<LookingAhead, LeftPage>()) return false;
    const Page& shown_page = pages_[ShownPageIndex()];
    const auto& parts = shown_page.visible_parts;
    return shown_page.shows_cluster &&
           (!parts || std::ranges::count(*parts, sim::ScreenPart::kWaiting) == 0);
}

bool LessonRunner::AllowsSideRun() const {
    if (!HasClusterForSideRun()) return false;
    const Page& page = current_page();
    if (Is<Animation>() || page.kind == Page::Kind::kText || page.kind == Page::Kind::kEnd)
        return true;
    // After Back, a click in the picture answers a finished question again.
    return page.is_finished && (!AnsweredByClick(page) || Is<Feedback>());
}

bool LessonRunner::StopForSideRun(Run run) {
    if (pages_.empty() || Is<LeftPage>()) return false;
    if (Is<LookingAhead>()) GoBack(run);
    if (Is<SolutionPlayback>()) RestartTask(run);
    SetRunning(false);
    return true;
}

void LessonRunner::LeavePage(Run run, bool starts_branch) {
    auto& [history, runner] = run;
    runner = sim::ScriptRunner();
    if (starts_branch) BranchOff(history, "what-if-");
    if (history.cluster().has_held_timers()) static_cast<void>(history.Do(sim::ReleaseTimers{}));
    state_ = LeftPage{history.position(), ShownPageIndex()};
}

void LessonRunner::AnchorToCurrentState(Run run) {
    if (pages_.empty()) return;
    pages_.resize(page_index_ + 1);
    current_page().cursor = run.history.cursor();
    current_page().solved_cursor.reset();
    run.runner.Jump(run.history, current_page().end_line);
    Arrive(run);
}

bool LessonRunner::HasUnseenFuture() const {
    return Is<Animation>() && ShownPageIndex() + 1 == pages_.size();
}

void LessonRunner::BeforeAct(Run run) {
    // An action replaces look-ahead that the student has not seen, but not history up to the page.
    const sim::History& history = run.history;
    const bool is_future_unseen = HasUnseenFuture() &&
                                  history.branch() == pages_[ShownPageIndex()].cursor.branch &&
                                  GoesThrough(history, history.cursor(), current_page().cursor);
    if (is_future_unseen) run.history.MarkUndone();
    truncation_count_ = run.history.branches()[run.history.branch()].overwrite_count;
}

void LessonRunner::AfterAct(Run run) {
    if (!active() || pages_.empty()) return;
    has_returned_ = false;
    if (Is<Animation>()) Wait(run.history);
    const auto branch = run.history.branch();
    const sim::Branch& current_branch = run.history.branches()[branch];
    // Returns whether the branch leads from the page at `index` to the next one.
    const auto leads_on = [&](std::size_t index) {
        if (index + 1 == pages_.size()) return false;
        const Page& from = pages_[index];
        const Page& to = pages_[index + 1];
        const sim::HistoryCursor on_branch{branch, to.cursor.position};
        return current_branch.overwrite_count == truncation_count_ &&
               from.cluster_index == to.cluster_index && from.kind != Page::Kind::kTask &&
               to.kind != Page::Kind::kEnd && from.cursor.position < to.cursor.position &&
               GoesThrough(run.history, on_branch, to.cursor);
    };
    // Undo, Redo and seeks can cross pages. Show the last page that the cursor has reached.
    const auto is_reached = [&](std::size_t index) {
        return pages_[index].cursor.position <= run.history.position();
    };
    std::size_t reached = page_index_;
    while (reached > 0 && pages_[reached].kind != Page::Kind::kTask && !is_reached(reached) &&
           leads_on(reached - 1))
        reached -= 1;
    while (leads_on(reached) && is_reached(reached + 1)) reached += 1;
    if (std::exchange(page_index_, reached) != reached) Arrive(run);
    // The script runner does not repeat lines that the branch still has, so keep their pages.
    if (!leads_on(page_index_)) pages_.resize(page_index_ + 1);
    // If the branch was truncated, move the pages beyond its end to the truncation point.
    for (Page& page : pages_) {
        const auto is_cut_off = [&](const sim::HistoryCursor& cursor) {
            return page.cluster_index == cluster_index_ && cursor.branch == branch &&
                   current_branch.overwrite_count != truncation_count_ &&
                   cursor.position > current_branch.overwrite_position;
        };
        if (is_cut_off(page.cursor)) page.cursor.position = current_branch.overwrite_position;
        if (page.solved_cursor && is_cut_off(*page.solved_cursor)) page.solved_cursor.reset();
    }
    auto* const task = As<OpenTask>();
    if (task == nullptr) return;
    // The student cannot rewind to before the start of the task.
    if (!GoesThrough(run.history, run.history.cursor(), current_page().cursor)) {
        return RestorePage(run, current_page());
    }
    task->is_running = paused_page_index_ != page_index_;
    CheckTask(run.history);
    if (Is<OpenTask>()) ForecastTask(run.history);
}

void LessonRunner::ForecastTask(const sim::History& history) {
    constexpr sim::EventId kEventsMax = 20'000;  // A few milliseconds of work.
    OpenTask& task = *As<OpenTask>();
    sim::Cluster future_cluster = history.cluster();
    sim::ConditionWatch watch = task.watch.goal_watch();
    const Micros horizon = history.now() + 2 * sim::StableLeaderDuration(future_cluster);
    task.time_until_solved.reset();
    task.setting_feedback = {};
    while (future_cluster.last_event() < history.cluster().last_event() + kEventsMax &&
           future_cluster.NextDue().value_or(horizon) < horizon && future_cluster.StepEvent()) {
        if (watch.Holds(future_cluster.simulation())) {
            task.time_until_solved = future_cluster.now() - history.now();
            return;
        }
        future_cluster.ClearEvents();
    }
    for (const sim::OptionButton& button : current_page().option_buttons) {
        if (sim::ValueOf(history.cluster().options(), button.option.name) == button.option)
            task.setting_feedback = button.feedback;
    }
}

void LessonRunner::ObserveEvents(const sim::History& history) {
    if (auto* const task = As<OpenTask>()) task->watch.Check(history.cluster().simulation());
}

LocalizedText LessonRunner::WhyTaskForbids(const sim::Command& command) const {
    const std::string keyword = ForbiddenKeywordOf(command, current_page().allowed_keywords);
    if (keyword.empty()) return {};
    return FormatText(_("This task must be solved without “{word}”."), {{"word", keyword}});
}

void LessonRunner::SetRunning(bool running) {
    if (auto* const task = As<OpenTask>()) task->is_running = running;
    if (running) paused_page_index_.reset();
}

void LessonRunner::Pause() {
    SetRunning(false);
    if (Is<OpenTask>()) paused_page_index_ = page_index_;
}

void LessonRunner::Step(Run run) {
    if (!Is<OpenTask>()) return;
    SetRunning(false);
    run.history.StepEvent();
    CheckTask(run.history);
}

void LessonRunner::CheckTask(const sim::History& history) {
    const TaskWatch::Outcome outcome = As<OpenTask>()->watch.Check(history.cluster().simulation());
    if (outcome.failure_feedback != nullptr) {
        state_ = Feedback{*outcome.failure_feedback};
        return NoteAttempt(false);
    }
    if (!outcome.is_reached) return;
    Page& page = current_page();
    KeepTaskAttempt(history);
    page.solved_cursor = history.cursor();
    page.is_finished = true;
    state_ = Waiting{};
    NoteAttempt(true);
    SaveAnswer({.number = AnswerNumber(),
                .commands = sim::ScriptTo(history, history.cursor(), {}, page.cursor.position)});
}

bool LessonRunner::TaskFailed() const {
    return Is<Feedback>() && current_page().kind == Page::Kind::kTask;
}

std::size_t LessonRunner::AnswerNumber() const {
    const Page& page = current_page();
    const auto is_like_page = [&](const sim::Script::Line& line) {
        return page.kind == Page::Kind::kTask ? line.command.Is<sim::Task>()
                                              : line.command.Is<sim::Question>();
    };
    return static_cast<std::size_t>(
        std::ranges::count_if(std::span(script_->lines).first(page.end_line), is_like_page));
}

void LessonRunner::SaveAnswer(SavedAnswer answer) {
    if (const SavedAnswer* const earlier = SavedAnswerOfPage())
        answers_.erase(answers_.begin() + (earlier - answers_.data()));
    answers_.push_back(std::move(answer));
}

const SavedAnswer* LessonRunner::SavedAnswerOfPage() const {
    const Page& page = current_page();
    const bool is_task = page.kind == Page::Kind::kTask;
    // After an edit, an answer's number may belong to a question that chooses no rule.
    if (!is_task && !ChoosesRules(page)) return nullptr;
    const std::size_t number = AnswerNumber();
    const auto saved = std::ranges::find_if(answers_, [&](const SavedAnswer& answer) {
        const bool is_solution = !answer.commands.empty();
        return is_solution == is_task &&
               (answer.number == number || answer.script_line_index == page.end_line);
    });
    return saved == answers_.end() ? nullptr : &*saved;
}

std::vector<std::string> LessonRunner::SavedSolution() const {
    const SavedAnswer* const saved = SavedAnswerOfPage();
    return saved != nullptr ? saved->commands : std::vector<std::string>();
}

std::size_t LessonRunner::TaskActionCount(const sim::History& history) const {
    const auto is_in_task = [this](const sim::HistoryAction* action) {
        return action->position >= current_page().cursor.position && IsAction(action->command);
    };
    return static_cast<std::size_t>(
        std::ranges::count_if(ActionsTo(history, history.cursor()), is_in_task));
}

bool LessonRunner::HasTaskActions(const sim::History& history) const {
    return waits_for_action() && TaskActionCount(history) > 0;
}

std::vector<std::string> LessonRunner::TaskCommandsSoFar(const sim::History& history) const {
    if (pages_.empty() || current_page().kind != Page::Kind::kTask || !Is<OpenTask, Waiting>())
        return {};
    return CommandsSincePage(history);
}

std::vector<std::string> LessonRunner::CommandsSincePage(const sim::History& history) const {
    if (pages_.empty() || ended() || !Is<OpenTask, Waiting, Feedback>() ||
        !GoesThrough(history, history.cursor(), current_page().cursor))
        return {};
    return sim::ScriptTo(history, history.cursor(), {}, current_page().cursor.position);
}

std::vector<std::size_t> LessonRunner::ChosenIndexes() const {
    std::vector<std::size_t> indexes;
    if (pages_.empty() || current_page().supposed_choice) return indexes;
    const std::vector<bool>& is_chosen = current_page().chosen_index;
    for (std::size_t i = 0; i < is_chosen.size(); ++i) {
        if (is_chosen[i]) indexes.push_back(i);
    }
    return indexes;
}

void LessonRunner::KeepTaskAttempt(const sim::History& history) {
    if (!HasTaskActions(history)) return;
    TaskAttempt attempt{current_page().end_line, TaskActionCount(history),
                        TaskCommandsSoFar(history)};
    const auto is_start_of = [&](const std::vector<std::string>& commands) {
        return std::ranges::mismatch(attempt.commands, commands).in1 == attempt.commands.end();
    };
    // A seek to a later page replays the recorded solution, which is not a new attempt.
    if (is_start_of(SavedSolution())) return;
    const auto kept = std::ranges::find(task_attempts_, attempt.script_line_index,
                                        &TaskAttempt::script_line_index);
    if (kept == task_attempts_.end()) return task_attempts_.push_back(std::move(attempt));
    // Undo and resuming replay the beginning of an attempt, which must not cut off the rest.
    if (!is_start_of(kept->commands)) *kept = std::move(attempt);
}

const TaskAttempt* LessonRunner::RewoundAttempt(const sim::History& history) const {
    if (!waits_for_action()) return nullptr;
    const auto kept =
        std::ranges::find(task_attempts_, current_page().end_line, &TaskAttempt::script_line_index);
    if (kept == task_attempts_.end() || kept->action_count <= TaskActionCount(history))
        return nullptr;
    return &*kept;
}

}  // namespace raft::course
