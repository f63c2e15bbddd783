// Plans the pace of a video, and steps through its clips and pages.

#include "app/export/video_timeline.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "app/session/frame.h"
#include "raft/base/text.h"
#include "raft/sim/events/translator.h"

namespace app::exports {

namespace {

using raft::sim::kMillisecond;
using raft::sim::kSecond;
using raft::sim::Micros;
using PageState = raft::course::Narration::State;

constexpr Micros kVideoFramesMax = 20'000;
// For how long the last image stays, so that its caption can be read before the video loops.
constexpr Micros kFinalHold = 2 * kSecond;

// Returns the simulated time that the rest of the script takes, not counting seeks.
Micros TimeLeftInScript(const session::Session& session) {
    using Stop = raft::sim::ScriptRunner::Stop;
    raft::sim::History history = session.history();
    raft::sim::ScriptRunner runner = session.document().runner();
    Micros rest = 0;
    for (Stop stop = Stop::kReachedLimit; stop != Stop::kFinished && stop != Stop::kProblem;) {
        if (history.full()) break;
        const Micros before = history.now();
        // Run through texts, as `Document::PlayThrough` does.
        stop = runner.Advance(history, before + kSecond, true);
        if (stop != Stop::kJumped) rest += history.now() - before;
        history.ClearEvents();
    }
    return rest;
}

// Seeks to the start of the video, and returns its end. The time is set unless the video ends with
// the script, which has yet to run. The position is set if it ends exactly at a named event.
EventPlayer::End GoToFirstMoment(session::Session& session, const VideoOptions& video,
                                 const session::ResolvedTimeRange& range) {
    const Micros from = range.from.value_or(0);
    const auto& named = video.to && !video.to->is_absolute() ? video.to : video.from;
    // A saved session is already at its end, so its past is replayed.
    EventPlayer::End end{.time = session.cluster().now()};
    if (named && !named->is_absolute()) {
        // So is the branch that contains a named event. `RangeOf` has checked that it occurs.
        (void)session::GoToTime(session, *named);
        end.time = session.history().branches()[session.history().branch()].end.at;
        if (named == video.to && named->offset == 0) end.position = session.history().position();
    } else if (!session.script().saved) {
        session.document().SkipTo(from);
        return {.time = range.to};
    }
    session.Apply(views::GoToTime{from});
    if (range.to) end.time = range.to;
    return end;
}

// Returns the new text on this page, with a line for each part.
std::string TextOfPage(const raft::course::Narration& narration, const views::UiState& ui) {
    const raft::sim::Translator translator(ui.language, ui.class_names);
    std::string text;
    const auto add = [&](const raft::LocalizedText& part) {
        if (!part.empty()) text += (text.empty() ? "" : "\n") + translator.Say(part);
    };
    if (narration.state == PageState::kEnds) {
        add(narration.learned);
        add(narration.next);
    } else if (!narration.reply.empty()) {
        add(narration.reply);
    } else {
        add(narration.text);
        add(narration.prompt);
        for (const auto& choice : narration.choices) add(choice.text);
    }
    return text;
}

// Estimates how long it takes to read the new text on this page.
Micros ReadingTimeOfPage(const raft::course::Narration& narration, const views::UiState& ui) {
    constexpr Micros kReadingTimeMin = 1500 * kMillisecond;
    constexpr Micros kLetter = 60 * kMillisecond;
    constexpr Micros kChineseCharacter = 200 * kMillisecond;
    // The question has been read before voting was closed.
    if (narration.closed && narration.reply.empty()) return kReadingTimeMin;
    const std::string text = TextOfPage(narration, ui);
    Micros time = 0;
    for (const raft::Utf8Char& character : raft::Utf8Chars(text))
        time += raft::IsWideChar(character.code) ? kChineseCharacter : kLetter;
    return std::max(time, kReadingTimeMin);
}

bool PagesLeft(const session::Session& session) {
    const PageState state = session.narration().state;
    return state != PageState::kNothing && state != PageState::kEnds;
}

// Leaves the current page, or completes the way to the next one.
void TurnPage(session::Session& session) {
    session.Apply(views::NarratorRequest{});
    session.FinishWork();
    session.front().FinishWork();
}

}  // namespace

// ---- Planning ----

Result<VideoTimeline> VideoTimeline::Start(session::Session& session, const VideoOptions& video) {
    VideoTimeline timeline(session, video.fps);
    const auto range = session::RangeOf(session.script(), video.from, video.to);
    if (!range.ok()) return Error{range.error()};
    timeline.range_ = range.value();
    for (const VideoCaption& caption : video.captions) {
        const auto from =
            session::TimeOf(session.script(), caption.from, session::Edge::kBeginning);
        if (!from.ok()) return Error{from.error()};
        timeline.captions_[from.value()] = caption.text;
    }
    timeline.narrated_ = video.narrated;
    const auto planned = video.narrated ? timeline.GoToFirstPage(video) : timeline.PlanClip(video);
    if (!planned.ok()) return Error{planned.error()};
    return timeline;
}

Result<Done> VideoTimeline::GoToFirstPage(const VideoOptions& video) {
    session::Session& session = *session_;
    const std::size_t first = video.pages ? static_cast<std::size_t>(video.pages->first) : 1;
    const std::size_t pages = session.GoToPage(first);
    if (video.pages) {
        if (first == 0 || first > pages) {
            return Error{raft::FormatText(
                _("there is no page {page}; the last page of {file} is {n}"),
                {{"page", first}, {"file", session.script().source}, {"n", pages}})};
        }
        last_page_ = static_cast<std::size_t>(video.pages->last);
    }
    const Micros from = range_.from.value_or(0);
    while (PagesLeft(session) && session.cluster().now() < from) TurnPage(session);
    if (PagesLeft(session) && session.narration().page <= last_page_) return Done{};
    return Error{raft::FormatText(_("there is no narration after {from}; omit --captions"),
                                  {{"from", raft::sim::TimeText(from)}})};
}

Result<Done> VideoTimeline::PlanClip(const VideoOptions& video) {
    const Micros from = range_.from.value_or(0);
    const EventPlayer::End end = GoToFirstMoment(*session_, video, range_);
    // The last frame skips to this time. That would pass over a position, to later commands.
    range_.to = end.position ? std::nullopt : end.time;
    const Micros shown = end.time ? *end.time - from : TimeLeftInScript(*session_);
    if (shown <= 0) {
        return Error{
            raft::FormatText(_("the script ends at or before {from}, so there is nothing to "
                               "record; set the end of the video with --to"),
                             {{"from", raft::sim::TimeText(from)}})};
    }
    if (const auto late = captions_.upper_bound(from + shown); late != captions_.end()) {
        return Error{raft::FormatText(
            _("the video ends at {time}, before the caption \"{text}\"; give the "
              "caption an earlier time"),
            {{"time", raft::sim::TimeText(from + shown)}, {"text", late->second}})};
    }
    session::Document& document = session_->document();
    document.PlayThrough();
    Clip& clip = clip_.emplace(Clip());
    if (!video.speed && document.paced()) {
        // The limit only keeps `RealAt` from overflowing.
        clip.real = EventPlayer::Duration(document, end, 1'000'000 * kSecond);
        clip.player.emplace(end);
        clip.frames = clip.per = FramesIn(clip.real);
    } else {
        // An imported trace has no automatic speed.
        const raft::sim::Speed speed =
            video.length ? raft::sim::SpeedFrom(static_cast<double>(shown) /
                                                static_cast<double>(*video.length))
                         : video.speed.value_or(document.default_speed());
        document.SetSpeed(speed);
        const Micros real = (shown * kMillisecond + speed - 1) / speed;
        clip = {.real = video.length ? real : kSecond, .per = fps_, .frames = FramesIn(real)};
    }
    Micros held = video.speed ? 0 : FramesIn(kFinalHold);
    if (video.length) {
        held = std::min(*video.length / 5, kFinalHold) * fps_ / kSecond;
        clip.frames = clip.per = std::max<Micros>(*video.length * fps_ / kSecond - held - 1, 1);
    }
    held_ = static_cast<std::size_t>(held);
    if (clip.frames < kVideoFramesMax) return Done{};
    return Error{raft::FormatText(_("this video would have {frames} frames, but the limit is "
                                    "{most}; use --from and --to, or a shorter --length"),
                                  {{"frames", static_cast<std::size_t>(clip.frames) + 1},
                                   {"most", static_cast<std::size_t>(kVideoFramesMax)}})};
}

Micros VideoTimeline::FramesIn(Micros real) const {
    return (real * fps_ + kSecond - 1) / kSecond;
}

// ---- Playing ----

std::size_t VideoTimeline::Next(views::UiState& ui) {
    if (over_) return 0;
    const std::size_t frames = narrated_ ? NextOfPages(ui) : NextOfClip(ui);
    // The notice holds the script's latest text, which may no longer be true. An error stays.
    session::Document& document = session_->front().document();
    if (!document.problem()) document.OutdateNotice();
    if (ui.slide && !captions_.empty()) {
        const auto next = captions_.upper_bound(session_->cluster().now());
        ui.slide->caption = next == captions_.begin() ? "" : std::prev(next)->second;
    }
    return frames;
}

std::size_t VideoTimeline::NextOfClip(views::UiState& ui) {
    Clip& clip = *clip_;
    session::Document& document = session_->document();
    const Micros frame = clip.next++;
    if (clip.player) {
        clip.player->PlayUntil(document, clip.RealAt(frame));
        if (frame == clip.frames && range_.to && !document.problem()) document.SkipTo(*range_.to);
    } else if (frame > 0) {
        // Differences of absolute times keep rounding errors from accumulating.
        session_->Advance(clip.RealAt(frame) - clip.RealAt(frame - 1));
    }
    // Playback stops if the script fails or the history is full.
    over_ = frame == clip.frames || !session_->playing();
    if (!over_) return 1;
    // The last image stays on screen, so it must not show a commit in the middle of its animation.
    ui.reduced_motion = true;
    return 1 + held_;
}

std::size_t VideoTimeline::NextOfPages(const views::UiState& ui) {
    if (std::exchange(page_read_, false)) TurnPage(*session_);
    const auto is_beyond_pages = [&] {
        const raft::course::Narration narration = session_->narration();
        const bool leaves =
            narration.state == PageState::kMoves || narration.state == PageState::kEnds;
        // A scenario has no closing page, so its last text was the last image.
        return narration.page + (leaves ? 1 : 0) > last_page_ ||
               narration.state == PageState::kNothing;
    };
    if (is_beyond_pages()) return 0;
    if (PlayToPage()) {
        over_ = IsPastEnd();
        return over_ ? static_cast<std::size_t>(FramesIn(kFinalHold)) : 1;
    }
    if (is_beyond_pages()) return 0;
    over_ = !PagesLeft(*session_) || IsPastEnd();
    // Allow half a second for animations, then hold the image. The last one is held at once.
    page_frames_ += 1;
    if (!over_ && page_frames_ <= fps_ / 2) return 1;
    const std::size_t shown = std::exchange(page_frames_, 0);
    const auto needed = static_cast<std::size_t>(
        ReadingTimeOfPage(session_->front().narration(), ui) * fps_ / kSecond);
    page_read_ = true;
    return std::max(needed, shown) - shown + 1;
}

bool VideoTimeline::PlayToPage() {
    // A longer way is played faster, so that the texts remain the main part of the video.
    constexpr Micros kClipMax = 15 * kSecond;
    session::Session& front = session_->front();
    const auto destination = front.lesson().narrator().destination();
    if (!destination) return false;
    if (!clip_ && destination->at > front.cluster().now()) {
        const EventPlayer::End end{.position = destination};
        const Micros real = EventPlayer::Duration(front.document(), end, 1'000'000 * kSecond);
        const Micros frames = FramesIn(std::min(real, kClipMax));
        clip_ = {.real = real, .per = frames, .frames = frames, .player = EventPlayer(end)};
    }
    // The last frame of the clip is the page itself.
    if (clip_ && ++clip_->next < clip_->frames) {
        clip_->player->PlayUntil(front.document(), clip_->RealAt(clip_->next));
        return true;
    }
    clip_.reset();
    TurnPage(*session_);
    return false;
}

bool VideoTimeline::IsPastEnd() const {
    return range_.to && session_->cluster().now() > *range_.to;
}

std::string VideoTimeline::Caption(views::UiState& ui) const {
    if (narrated_ && !clip_) return TextOfPage(session_->front().narration(), ui);
    return session::CaptionOf(*session_, ui);
}

float VideoTimeline::progress() const {
    if (!narrated_) return static_cast<float>(clip_->next) / static_cast<float>(clip_->frames + 1);
    const raft::course::Narration narration = session_->narration();
    return static_cast<float>(narration.page) / static_cast<float>(narration.pages + 1);
}

}  // namespace app::exports
