// Plans the pace of a video, and steps through its clips and pages.

#include "app/export/video/video_timeline.h"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <utility>
#include <vector>

#include "app/shell/frame.h"
#include "raft/base/text.h"
#include "raft/explain/events/translator.h"
#include "raft/sim/script/server_names.h"

namespace app::exports {

namespace {

using raft::sim::kMillisecond;
using raft::sim::kSecond;
using raft::sim::Micros;
using PageState = raft::course::Narration::State;

constexpr Micros kVideoFramesMax = 20'000;
// For how long the last image stays, so that its caption can be read before the video loops.
constexpr Micros kFinalHold = 2 * kSecond;
// A caption that lasts less than this is only a flash.
constexpr Micros kCaptionMin = 800 * kMillisecond;

// Returns the simulated time that the rest of the script takes, not counting seeks.
Micros TimeLeftInScript(const core::Run& run) {
    using Stop = raft::sim::ScriptRunner::Stop;
    raft::sim::History history = run.history();
    raft::sim::ScriptRunner runner = run.document().runner();
    Micros time_left = 0;
    for (Stop stop = Stop::kReachedLimit; stop != Stop::kFinished && stop != Stop::kProblem;) {
        if (history.is_budget_exhausted()) break;
        const Micros start_time = history.now();
        // Run through texts, as `Document::PlayThrough` does.
        stop = runner.Advance(history, start_time + kSecond, true);
        if (stop != Stop::kJumped) time_left += history.now() - start_time;
        history.ClearEvents();
    }
    return time_left;
}

// Returns the end of the video's range that names an event, or null. Such a video replays the
// branch of that event, and not the script.
const core::TimeSpec* NamedEventOf(const VideoOptions& video) {
    for (const auto* time : {&video.range_end, &video.range_start}) {
        if (*time && !(*time)->is_absolute()) return &**time;
    }
    return nullptr;
}

// Seeks to `from`, where the video starts, and returns its end. `End::time` is set unless the video
// ends with the script, which has yet to run. `End::position` is set for an end at a named event.
EventPlayer::End GoToStartOfVideo(core::Run& run, const VideoOptions& video,
                                  const core::ResolvedTimeRange& range, Micros from) {
    EventPlayer::End end;
    if (const core::TimeSpec* const event_time_spec = NamedEventOf(video)) {
        // The branch that contains a named event is replayed. `RangeOf` has checked that it occurs.
        (void)core::GoToTime(run, *event_time_spec);
        end.time = run.history().branches()[run.history().branch()].end_position.at;
        if (*event_time_spec == video.range_end && event_time_spec->offset == 0)
            end.position = run.history().position();
    } else {
        run.document().SkipTo(from);
        return {.time = range.to};
    }
    run.document().Scrub(from);
    if (range.to) end.time = range.to;
    return end;
}

// Returns the new text on this page, with a line for each part.
std::string TextOfPage(const raft::course::Narration& narration, const views::UiState& ui,
                       const std::vector<std::string>* server_names = nullptr) {
    const raft::explain::Translator translator(ui.settings.language,
                                               ui.settings.uses_classroom_names, server_names);
    std::string text;
    const auto add = [&](const raft::LocalizedText& part) {
        if (!part.empty()) text += (text.empty() ? "" : "\n") + translator.Say(part);
    };
    if (narration.state == PageState::kEnded) {
        add(narration.takeaway);
        add(narration.next_lesson_teaser);
    } else if (!narration.feedback.empty()) {
        add(narration.feedback);
    } else {
        add(narration.text);
        add(narration.prompt);
        for (const auto& choice : narration.choices) add(choice.text);
    }
    return text;
}

constexpr Micros kReadingTimeMin = 1500 * kMillisecond;

// Returns the time to read `text` at three words per second, or five Chinese characters.
Micros TimeToRead(const std::string& text) {
    constexpr Micros kTimePerWord = kSecond / 3;
    constexpr Micros kTimePerChineseCharacter = kSecond / 5;
    Micros time = 0;
    bool in_word = false;
    for (const raft::Utf8Char& character : raft::Utf8Chars(text)) {
        const bool is_wide = raft::IsWideChar(character.code_point);
        const bool is_word_char = !is_wide && character.code_point > ' ';
        time += is_wide ? kTimePerChineseCharacter : is_word_char && !in_word ? kTimePerWord : 0;
        in_word = is_word_char;
    }
    return std::max(time, kReadingTimeMin);
}

bool PagesLeft(const core::Run& run) {
    const PageState state = run.narration().state;
    return state != PageState::kInactive && state != PageState::kEnded;
}

// Leaves the current page, or finishes the animation to the next one.
void TurnPage(core::Workspace& workspace) {
    workspace.Apply(views::PageRequest{});
    workspace.FinishWork();
}

}  // namespace

// ---- Planning ----

Result<VideoTimeline> VideoTimeline::Start(core::Workspace& workspace, const VideoOptions& video) {
    VideoTimeline timeline(workspace, video.fps);
    const auto range =
        core::RangeOf(workspace.saved_run().script(), video.range_start, video.range_end);
    if (!range.ok()) return Error{range.error()};
    timeline.range_ = range.value();
    for (const VideoCaption& caption : video.captions) {
        const auto from = core::TimeOf(workspace.saved_run().script(), caption.start_time,
                                       core::Edge::kBeginning);
        if (!from.ok()) return Error{from.error()};
        timeline.captions_[from.value()] = caption.text;
    }
    timeline.narrated_ = video.narrated;
    const auto planned = video.narrated ? timeline.GoToFirstPage(video) : timeline.PlanClip(video);
    if (!planned.ok()) return Error{planned.error()};
    return timeline;
}

Result<Done> VideoTimeline::GoToFirstPage(const VideoOptions& video) {
    core::Workspace& workspace = *workspace_;
    const std::size_t first_page =
        video.page_range ? static_cast<std::size_t>(video.page_range->first) : 1;
    const std::size_t page_count = workspace.run().GoToPage(first_page);
    if (video.page_range) {
        if (first_page == 0 || first_page > page_count) {
            return Error{
                raft::FormatText(_("there is no page {page}; the last page of {file} is {n}"),
                                 {{"page", first_page},
                                  {"file", workspace.saved_run().script().path_or_id},
                                  {"n", page_count}})};
        }
        last_page_ = static_cast<std::size_t>(video.page_range->last);
    }
    const Micros from = range_.from.value_or(0);
    while (PagesLeft(workspace.saved_run()) && workspace.saved_run().cluster().now() < from)
        TurnPage(workspace);
    if (PagesLeft(workspace.saved_run()) && workspace.saved_run().narration().page <= last_page_)
        return Done{};
    return Error{raft::FormatText(_("there is no narration after {from}; omit --captions"),
                                  {{"from", raft::explain::TimeText(from)}})};
}

Result<Done> VideoTimeline::PlanClip(const VideoOptions& video) {
    const Micros from = range_.from.value_or(0);
    // What happens at `from` itself, such as a crash, gets a caption only if it is played.
    const Micros lead = from > 0 && !video.speed && captions_.empty() ? 1 : 0;
    const EventPlayer::End end = GoToStartOfVideo(workspace_->run(), video, range_, from - lead);
    const Micros simulated_duration =
        end.time ? *end.time - from : TimeLeftInScript(workspace_->run()) - lead;
    if (simulated_duration <= 0) {
        return Error{
            raft::FormatText(_("the script ends at or before {from}, so there is nothing to "
                               "record; set the end of the video with --to"),
                             {{"from", raft::explain::TimeText(from)}})};
    }
    if (const auto late_caption = captions_.upper_bound(from + simulated_duration);
        late_caption != captions_.end()) {
        return Error{
            raft::FormatText(_("the video ends at {time}, before the caption \"{text}\"; give the "
                               "caption an earlier time"),
                             {{"time", raft::explain::TimeText(from + simulated_duration)},
                              {"text", late_caption->second}})};
    }
    core::Document& document = workspace_->saved_run().document();
    const bool plays_rounds =
        !video.speed && document.cluster().Knows(raft::sim::Knowledge::kAllMessages);
    records_play_ = video.speed && !video.speed->is_fixed;
    end_time_ = end.time;
    // Opening the script has already executed the actions of time 0.
    if (const raft::sim::History& history = document.history();
        (plays_rounds || records_play_) && !video.range_start && captions_.empty() &&
        !document.script_problem())
        document.StopAt({history.branch(), history.StartOf(history.branch())});
    if (!document.script_problem()) document.MarkNoticeOutdated();
    records_play_ ? document.Play() : document.PlayThrough();
    example_.is_numbered =
        NamedEventOf(video) == nullptr &&
        raft::course::HasSeveralExamples(workspace_->saved_run().script().script);
    Clip& clip = clip_.emplace(Clip{.frames_per_period = fps_});
    if (plays_rounds) {
        clip.period = std::max<Micros>(clip.player.emplace(document, end).duration(), 1);
        if (!captions_.empty()) clip.player->stops().clear();
        clip.frame_count = clip.frames_per_period = FramesIn(clip.period);
        pauses_for_captions_ = !video.target_duration;
    } else if (!records_play_) {
        // An imported trace without messages has a constant pace.
        const raft::explain::Speed speed = video.speed.value_or(
            raft::explain::FixedSpeed(raft::explain::PaceOf(document.cluster(), std::nullopt)));
        document.SetSpeed(speed);
        const Micros playing_time =
            std::llround(static_cast<double>(simulated_duration) / speed.factor);
        clip.frame_count = FramesIn(playing_time);
        if (video.target_duration) clip.period = playing_time;
    }
    Micros hold_frames = video.speed && video.speed->is_fixed ? 0 : FramesIn(kFinalHold);
    if (video.target_duration) {
        hold_frames = std::min(*video.target_duration / 5, kFinalHold) * fps_ / kSecond;
        Micros frames = *video.target_duration * fps_ / kSecond - hold_frames - 1;
        if (plays_rounds) frames -= FitStops(frames / 2);
        clip.frame_count = clip.frames_per_period = std::max<Micros>(frames, 1);
    }
    hold_frames_ = static_cast<std::size_t>(hold_frames);
    if (clip.frame_count < kVideoFramesMax && !pauses_for_captions_) Rehearse();
    if (clip.frame_count < kVideoFramesMax) return Done{};
    return Error{raft::FormatText(_("this video would have more than {most} frames; choose a "
                                    "shorter range, or a shorter length"),
                                  {{"most", static_cast<std::size_t>(kVideoFramesMax)}})};
}

void VideoTimeline::Rehearse() {
    core::Workspace workspace(workspace_->run().script());
    workspace.run().document() = workspace_->run().document();
    VideoTimeline rehearsal = *this;
    rehearsal.workspace_ = &workspace;
    views::UiState ui;
    if (records_play_) {
        rehearsal.clip_->frame_count = kVideoFramesMax;
        while (rehearsal.Next(ui) > 0) continue;
        clip_->frame_count = rehearsal.clip_->next_frame - 1;
        return;
    }
    if (!captions_.empty()) return;  // The author has timed these.
    ui.bare_layout.emplace();
    std::optional<std::string> caption;
    std::size_t caption_frames = 0;
    // The last caption is kept, because the last image stays on screen.
    for (std::size_t image = 0; !rehearsal.finished_; ++image) {
        const std::size_t frames = rehearsal.Next(ui);
        if (std::exchange(caption, ui.bare_layout->caption) != ui.bare_layout->caption) {
            omits_caption_.resize(image, std::cmp_less(caption_frames, FramesIn(kCaptionMin)));
            caption_frames = 0;
        }
        caption_frames += frames;
    }
}

Micros VideoTimeline::FitStops(Micros frames_max) {
    std::vector<EventPlayer::Stop>& stops = clip_->player->stops();
    const auto frames = [&] {
        Micros total = 0;
        for (const auto& stop : stops) total += FramesIn(TimeToRead(stop.told.step.text.english()));
        return total;
    };
    if (frames() > frames_max) {
        std::erase_if(stops, [](const auto& stop) { return stop.told.is_action; });
        for (auto& stop : stops) stop.told.step.text = stop.told.step.title;
    }
    if (frames() > frames_max) stops.clear();
    return frames();
}

Micros VideoTimeline::FramesIn(Micros playing_time) const {
    return (playing_time * fps_ + kSecond - 1) / kSecond;
}

// ---- Playing ----

std::size_t VideoTimeline::Next(views::UiState& ui) {
    if (finished_) return 0;
    const std::size_t frames = narrated_ ? NextOfPages(ui) : NextOfClip(ui);
    // The notice holds the script's latest text, which may no longer be true. An error stays, and
    // so does a text that the window's caption shows, because Play waits for it to be read.
    core::Document& document = workspace_->run().document();
    const bool has_window_caption = records_play_ && captions_.empty() && ui.caption_open;
    if (!document.script_problem() && !has_window_caption) document.MarkNoticeOutdated();
    if (!narrated_) UpdateExample();
    if (!ui.bare_layout || has_window_caption) return frames;
    if (narrated_) {
        const bool is_moving = workspace_->run().narration().state == PageState::kAnimating;
        ui.bare_layout->caption = is_moving ? std::optional<std::string>("") : std::nullopt;
        return frames;
    }
    if (!UpdateCaption(ui) || !pauses_for_captions_ || ui.bare_layout->caption->empty())
        return frames;
    // The views then draw the event as they do after a step. `NextOfClip` resumes.
    document.Pause();
    return std::max(frames,
                    static_cast<std::size_t>(FramesIn(TimeToRead(*ui.bare_layout->caption))));
}

void VideoTimeline::UpdateExample() {
    using Change = raft::course::Example::Change;
    constexpr Micros kMarkDuration = 3 * kSecond;
    const raft::sim::History& history = workspace_->saved_run().history();
    const Change marked_change = example_.change;
    example_ = example_.Next(history.restart_count(), history, history.cursor());
    if (example_.change != Change::kNone) {
        mark_frames_left_ = FramesIn(kMarkDuration);
    } else if (--mark_frames_left_ > 0) {
        example_.change = marked_change;
    }
    workspace_->saved_run().lesson().SetExample(example_);
}

bool VideoTimeline::TellsLastStop() const {
    if (!last_stop_) return false;
    const core::Document& document = workspace_->saved_run().document();
    const EventPlayer::Place place = EventPlayer::PlaceOf(document);
    if (place == last_stop_->place) return true;
    // An action's caption stays while its consequences are shown.
    return last_stop_->told.is_action && pauses_for_captions_ && !finished_ &&
           place.jump_count == last_stop_->place.jump_count &&
           document.cluster().rounds().effect() != raft::sim::RoundTracker::Effect::kAction;
}

bool VideoTimeline::UpdateCaption(views::UiState& ui) {
    std::optional<std::string>& caption = ui.bare_layout->caption;
    const std::optional<std::string> previous_caption = std::exchange(caption, std::nullopt);
    if (!captions_.empty()) {
        const auto next = captions_.upper_bound(workspace_->saved_run().history().now());
        caption = next == captions_.begin() ? "" : std::prev(next)->second;
    } else if (TellsLastStop()) {
        caption = shell::CaptionOf(workspace_->run(), ui, last_stop_->told.step.text);
    } else {
        last_stop_.reset();
        caption = pauses_for_captions_ && !finished_ ? "" : shell::CaptionOf(workspace_->run(), ui);
    }
    const std::size_t image = image_count_++;
    if (image < omits_caption_.size() && omits_caption_[image]) caption = "";
    return caption != previous_caption;
}

std::size_t VideoTimeline::NextOfClip(views::UiState& ui) {
    Clip& clip = *clip_;
    core::Document& document = workspace_->saved_run().document();
    const Micros frame = clip.next_frame;
    // Differences of absolute times keep rounding errors from accumulating.
    const Micros real_time =
        frame > 0 ? clip.PlayingTimeAt(frame) - clip.PlayingTimeAt(frame - 1) : 0;
    bool has_ended = frame == clip.frame_count;
    if (clip.player) {
        if (!workspace_->saved_run().playing() && !document.script_problem())
            document.PlayThrough();
        if (auto stop = clip.player->PlayUntil(document, clip.PlayingTimeAt(frame))) {
            // The input of the stop's event may have emitted further events.
            last_stop_ = {EventPlayer::PlaceOf(document), std::move(stop->told)};
            document.Pause();
            const Micros reading_time = TimeToRead(last_stop_->told.step.text.english());
            return static_cast<std::size_t>(FramesIn(reading_time));
        }
    } else if (records_play_) {
        has_ended |= ContinuePlay(real_time);
    } else {
        workspace_->Advance(real_time);
    }
    clip.next_frame += 1;
    // Playback stops if the script fails or the history is full.
    finished_ = has_ended || !workspace_->saved_run().playing();
    if (!finished_) return 1;
    // The last image stays on screen, so it must not show a commit in the middle of its animation.
    ui.settings.reduced_motion = true;
    return 1 + hold_frames_;
}

bool VideoTimeline::ContinuePlay(Micros real_time) {
    core::Document& document = workspace_->run().document();
    // Even the first frame plays for an instant, so that it shows the actions of its time.
    workspace_->Advance(std::max<Micros>(real_time, 1));
    workspace_->FinishWork();
    const raft::sim::History& history = document.history();
    // Nobody could press Play after a `pause-here`.
    if (!document.script_problem() && !history.is_budget_exhausted()) document.Play();
    return end_time_ ? history.now() >= *end_time_
                     : document.runner().finished(history) && !document.WaitsForReader();
}

std::size_t VideoTimeline::NextOfPages(const views::UiState& ui) {
    if (std::exchange(should_turn_page_, false)) TurnPage(*workspace_);
    const auto is_beyond_pages = [&] {
        const raft::course::Narration narration = workspace_->saved_run().narration();
        const bool is_leaving_page =
            (narration.state == PageState::kAnimating && !narration.solution_step) ||
            narration.state == PageState::kEnded;
        // A scenario has no closing page, so its last text was the last image.
        return narration.page + (is_leaving_page ? 1 : 0) > last_page_ ||
               narration.state == PageState::kInactive;
    };
    if (is_beyond_pages()) return 0;
    if (PlayToPage()) {
        finished_ = IsPastEnd();
        return finished_ ? static_cast<std::size_t>(FramesIn(kFinalHold)) : 1;
    }
    if (is_beyond_pages()) return 0;
    finished_ = !PagesLeft(workspace_->saved_run()) || IsPastEnd();
    should_turn_page_ = true;
    const raft::course::Narration narration = workspace_->run().narration();
    // A step that only asks for an action has nothing to read.
    if (narration.requested_action && narration.text.empty()) return 1;
    // The question has been read before voting was closed.
    const bool was_already_read = narration.voting_closed && narration.feedback.empty();
    return static_cast<std::size_t>(
        FramesIn(was_already_read ? kReadingTimeMin : TimeToRead(TextOfPage(narration, ui))));
}

bool VideoTimeline::PlayToPage() {
    core::Run& run = workspace_->run();
    const auto is_moving = [&] {
        return run.lesson().lesson_runner().animation_end_position() ||
               run.narration().solution_step;
    };
    if (!is_moving()) return false;
    // The lesson runner sets the pace, as it does in the window.
    run.lesson().Advance(kSecond / fps_);
    if (is_moving()) return true;
    // A scene has no closing page.
    if (run.lesson().is_scene() && run.lesson().lesson_runner().ended()) TurnPage(*workspace_);
    return false;
}

bool VideoTimeline::IsPastEnd() const {
    return range_.to && workspace_->saved_run().cluster().now() > *range_.to;
}

std::string VideoTimeline::Caption(views::UiState& ui) const {
    if (!narrated_) return shell::CaptionOf(workspace_->run(), ui);
    const raft::course::Narration narration = workspace_->run().narration();
    const auto names = OwnNamesOf(workspace_->run().cluster(), ui.settings.language);
    return narration.state == PageState::kAnimating ? "" : TextOfPage(narration, ui, &names);
}

float VideoTimeline::progress() const {
    if (!narrated_)
        return static_cast<float>(clip_->next_frame) / static_cast<float>(clip_->frame_count + 1);
    const raft::course::Narration narration = workspace_->saved_run().narration();
    return static_cast<float>(narration.page) / static_cast<float>(narration.page_count + 1);
}

}  // namespace app::exports
