// Plans a video's timing, renders its frames offscreen, and passes them to an encoder.

#include "app/export/video.h"

#include <algorithm>
#include <atomic>
#include <chrono>
#include <cstdlib>
#include <filesystem>
#include <limits>
#include <map>
#include <string>
#include <utility>

#include "app/export/offscreen.h"
#include "app/export/video_encoder.h"
#include "app/os/files.h"
#include "app/os/terminal.h"
#include "raft/base/text.h"
#include "raft/sim/events/translator.h"
#include "raft/sim/history/playback.h"
#include "raft/sim/script/lesson_commands.h"

namespace app::exports {

namespace {

using raft::sim::kMillisecond;
using raft::sim::kSecond;
using raft::sim::Micros;

// ---- Frames ----

// Returns the simulated time that the rest of the script takes, not counting seeks.
Micros TimeLeftInScript(const session::Session& session) {
    using Stop = raft::sim::ScriptRunner::Stop;
    raft::sim::History history = session.history();
    raft::sim::ScriptRunner runner = session.document().runner();
    Micros rest = 0;
    for (Stop stop = Stop::kWaits; stop != Stop::kFinished && stop != Stop::kProblem;) {
        if (history.full()) break;
        const Micros before = history.now();
        // Run through texts, as `Session::PlayThrough` does.
        stop = runner.GoOn(history, before + kSecond, true);
        if (stop != Stop::kArrives) rest += history.now() - before;
        history.ClearEvents();
    }
    return rest;
}

// Estimates how long it takes to read the new text on this page.
Micros ReadingTime(const raft::course::Narration& narration, raft::Language language) {
    constexpr Micros kLeast = 1500 * kMillisecond;
    constexpr Micros kLetter = 60 * kMillisecond;
    constexpr Micros kChineseCharacter = 200 * kMillisecond;
    std::string text = narration.reply.In(language);
    if (narration.state == raft::course::Narration::State::kEnds) {
        text = narration.learned.In(language) + narration.next.In(language);
    }
    if (text.empty() && !narration.closed) {
        text = narration.text.In(language) + narration.prompt.In(language);
        for (const auto& choice : narration.choices) text += choice.text.In(language);
    }
    Micros time = 0;
    for (const raft::Utf8Char& character : raft::Utf8Chars(text))
        time += raft::IsWideChar(character.code) ? kChineseCharacter : kLetter;
    return std::max(time, kLeast);
}

bool TextsLeft(const session::Session& session) {
    const auto state = session.narration().state;
    return state != raft::course::Narration::State::kNothing &&
           state != raft::course::Narration::State::kEnds;
}

// `VideoOptions` resolved to simulated times and frame counts.
struct VideoPlan {
    std::uint32_t fps = 0;
    session::ResolvedTimeRange range{};
    std::map<Micros, std::string> captions{};
    bool narrated = false;
    std::size_t last_text = std::numeric_limits<std::size_t>::max();
    // Unless `narrated`: `frames` frames follow the first one, and the session advances by `real`
    // every `per` frames.
    std::size_t frames = 0;
    Micros real = kSecond;
    Micros per = 1;
    Micros held = 0;  // Extra frames for which the last image is held.
};

Result<VideoPlan> GoToFirstText(session::Session& session, const VideoOptions& video,
                                VideoPlan plan) {
    const std::size_t first = video.pages ? static_cast<std::size_t>(video.pages->first) : 1;
    const std::size_t texts = session.GoToPage(first);
    if (video.pages) {
        if (first == 0 || first > texts) {
            return Error{raft::FormatText(
                _("there is no page {page}; the last page of {file} is {n}"),
                {{"page", first}, {"file", session.script().source}, {"n", texts}})};
        }
        plan.last_text = static_cast<std::size_t>(video.pages->last);
    }
    const Micros from = plan.range.from.value_or(0);
    while (TextsLeft(session) && session.cluster().now() < from) {
        session.Apply(views::NarratorRequest{});
        session.FinishWork();
    }
    if (TextsLeft(session)) return plan;
    return Error{raft::FormatText(_("there is no narration after {from}; omit --captions"),
                                  {{"from", raft::sim::TimeText(from)}})};
}

// Seeks to the start of the video and returns how much simulated time it covers.
Micros GoToFirstMoment(session::Session& session, const VideoOptions& video,
                       const session::ResolvedTimeRange& range) {
    const Micros from = range.from.value_or(0);
    const auto& named = video.to && !video.to->is_absolute() ? video.to : video.from;
    // A saved session is already at its end, so its past is replayed.
    Micros end = session.cluster().now();
    if (named && !named->is_absolute()) {
        // So is the branch that contains a named event. `RangeOf` has checked that it occurs.
        (void)session::GoToTime(session, *named);
        end = session.history().branches()[session.history().branch()].end.at;
    } else if (!session.script().saved) {
        session.document().SkipTo(from);
        return range.to ? *range.to - from : TimeLeftInScript(session);
    }
    session.Apply(views::GoToTime{from});
    return range.to.value_or(end) - from;
}

// Plans the video and moves the session to its start.
Result<VideoPlan> GoToBeginning(session::Session& session, const VideoOptions& video) {
    constexpr std::size_t kFramesMax = 20'000;
    const session::LoadedScript& script = session.script();
    const auto range = session::RangeOf(script, video.from, video.to);
    if (!range.ok()) return Error{range.error()};
    VideoPlan plan{.fps = video.fps, .range = range.value(), .per = video.fps};
    for (const VideoCaption& caption : video.captions) {
        const auto from = session::TimeOf(script, caption.from, session::Edge::kBeginning);
        if (!from.ok()) return Error{from.error()};
        plan.captions[from.value()] = caption.text;
    }
    const bool whole =
        !video.from && !video.to && !video.speed && !video.length && video.captions.empty();
    const bool speaks = std::ranges::any_of(
        script.script.lines,
        [](const raft::sim::Script::Line& line) { return line.command.Is<raft::sim::Say>(); });
    // Narration skips what precedes the first text; only lessons and scenarios are written for
    // that.
    const bool told = !script.lesson.empty() || session::FindScenario(script.source);
    plan.narrated = video.narrated || (whole && speaks && told && !script.saved);
    if (plan.narrated) return GoToFirstText(session, video, plan);

    const Micros shown = GoToFirstMoment(session, video, plan.range);
    if (shown <= 0) {
        return Error{
            raft::FormatText(_("the script ends at or before {from}, so there is nothing to "
                               "record; set the end of the video with --to"),
                             {{"from", raft::sim::TimeText(plan.range.from.value_or(0))}})};
    }
    const Micros end = plan.range.from.value_or(0) + shown;
    if (const auto late = plan.captions.upper_bound(end); late != plan.captions.end()) {
        return Error{
            raft::FormatText(_("the video ends at {time}, before the caption \"{text}\"; give the "
                               "caption an earlier time"),
                             {{"time", raft::sim::TimeText(end)}, {"text", late->second}})};
    }
    const auto rounded_up = [](Micros a, Micros b) { return (a + b - 1) / b; };
    raft::sim::Speed speed = video.speed.value_or(raft::sim::kSpeedDefault);
    if (video.length) {
        // Speeds are discrete, so the time per frame is adjusted to reach the exact length.
        speed =
            raft::sim::SpeedFrom(static_cast<double>(shown) / static_cast<double>(*video.length));
        plan.real = rounded_up(shown * kMillisecond, speed);
        // Hold the last frame, so that it can be read before the video loops.
        plan.held = std::min(*video.length / 5, 2 * kSecond) * video.fps / kSecond;
        plan.per = std::max<Micros>(*video.length * video.fps / kSecond - plan.held - 1, 1);
    }
    plan.frames = static_cast<std::size_t>(
        video.length ? plan.per : rounded_up(shown * video.fps, speed * kMillisecond));
    session.document().SetSpeed(speed);
    session.document().PlayThrough();
    if (plan.frames < kFramesMax) return plan;
    return Error{raft::FormatText(_("this video would have {frames} frames, but the limit is "
                                    "{most}; use --from and --to, or a shorter --length"),
                                  {{"frames", plan.frames + 1}, {"most", kFramesMax}})};
}

// Plays the session and yields each image with the number of frames for which it is shown.
class FrameSequence {
  public:
    // REQUIRES: `session` is at the start of the video.
    FrameSequence(OffscreenRenderer& screen, session::Session& session, views::UiState ui,
                  const VideoPlan& video)
        : screen_(screen), session_(session), ui_(std::move(ui)), plan_(video) {
        // The layout settles in the second frame.
        for (int i = 0; i < 2; ++i) screen_.Frame(session_, ui_);
    }

    // Runs the next frame on the offscreen renderer. Returns false at the end of the video.
    [[nodiscard]] bool Next();
    // The number of frames for which the current image is shown.
    [[nodiscard]] std::size_t frames() const { return frames_; }
    // The fraction of the video that is done, in [0, 1].
    [[nodiscard]] double share() const;

  private:
    void Draw();
    [[nodiscard]] bool NextWithTexts();

    OffscreenRenderer& screen_;
    session::Session& session_;
    views::UiState ui_;
    const VideoPlan& plan_;
    std::size_t begun_ = 0;   // Frames so far.
    std::size_t frames_ = 1;  // For the current image.
    std::size_t read_ = 0;    // Frames that have shown the current page.
    bool over_ = false;       // If narrated: this was the last image.
};

void FrameSequence::Draw() {
    // Use differences of absolute times, so that rounding errors do not accumulate.
    const auto moment = [&](std::size_t frame) {
        return static_cast<Micros>(frame) * plan_.real / plan_.per;
    };
    const Micros real = begun_ == 0 ? 0 : moment(begun_) - moment(begun_ - 1);
    screen_.Frame(session_, ui_, real);
    if (ui_.slide && !plan_.captions.empty()) {
        const auto next = plan_.captions.upper_bound(session_.cluster().now());
        const std::string due = next == plan_.captions.begin() ? "" : std::prev(next)->second;
        if (std::exchange(ui_.slide->caption, due) != due) screen_.Frame(session_, ui_);
    }
    frames_ = 1;
    begun_ += 1;
}

bool FrameSequence::Next() {
    if (plan_.narrated) return NextWithTexts();
    // Playback stops if the script fails or the history is full.
    if (begun_ > plan_.frames || !session_.playing()) return false;
    // The last image stays on screen, so it must not show a commit mid-animation.
    if (begun_ == plan_.frames) ui_.reduced_motion = true;
    Draw();
    if (begun_ > plan_.frames) frames_ += static_cast<std::size_t>(plan_.held);
    return true;
}

bool FrameSequence::NextWithTexts() {
    if (over_) return false;
    const raft::course::Narration narration = session_.front().narration();
    using State = raft::course::Narration::State;
    const raft::course::Narration told = session_.narration();
    const bool leaves = told.state == State::kMoves || told.state == State::kEnds;
    // A scenario has no closing page, so its last text was the last image.
    if (told.page + (leaves ? 1 : 0) > plan_.last_text || told.state == State::kNothing)
        return false;
    const auto& to = plan_.range.to;
    over_ = !TextsLeft(session_) || (to && session_.cluster().now() > *to);
    Draw();
    if (!over_ && narration.state == State::kMoves) return true;
    // Allow half a second for animations, then hold the image. The last one is held at once.
    read_ += 1;
    if (!over_ && read_ <= plan_.fps / 2) return true;
    const auto needed =
        static_cast<std::size_t>(ReadingTime(narration, ui_.language) * plan_.fps / kSecond);
    frames_ = std::max(needed, read_) - read_ + 1;
    read_ = 0;
    if (!over_) session_.Apply(views::NarratorRequest{});
    session_.FinishWork();
    return true;
}

double FrameSequence::share() const {
    const raft::course::Narration narration = session_.narration();
    const std::size_t done = plan_.narrated ? narration.page : begun_;
    const std::size_t all = plan_.narrated ? narration.pages + 1 : plan_.frames + 1;
    return static_cast<double>(done) / static_cast<double>(all);
}

// ---- Recording ----

// Builds the color histogram in a first pass at two frames per second.
Result<ColorCounts> ColorsOf(const session::LoadedScript& script, const views::UiState& ui,
                             VideoOptions video, PixelSize size) {
    video.fps = 2;
    session::Session session{session::LoadedScript(script)};
    const auto plan = GoToBeginning(session, video);
    if (!plan.ok()) return Error{plan.error()};
    OffscreenRenderer screen(size);
    FrameSequence sequence(screen, session, ui, plan.value());
    ColorCounts counts;
    while (sequence.Next()) CountColors(screen.Picture(), counts);
    return counts;
}

Result<VideoEncoder> MakeEncoder(const VideoOptions& video, PixelSize size,
                                 const ColorCounts& colors) {
    if (video.format == VideoFormat::kGif) return MakeGifEncoder(size, video.fps, colors);
    if (video.format == VideoFormat::kWebp) return MakeWebpEncoder(size, video.fps, colors);
    return MakeFfmpegEncoder(size, video.fps, video.format);
}

// Draws and encodes all images. Returns the last one.
Result<Image> Encode(FrameSequence& sequence, OffscreenRenderer& screen,
                     const VideoEncoder& encoder, const TerminationSignals& signals,
                     raft::Language language) {
    ProgressLine progress;
    const auto begin = std::chrono::steady_clock::now();
    while (!signals.received() && sequence.Next()) {
        const Image& image = screen.Picture();
        const auto added = encoder.add({image, screen.damage(), sequence.frames()});
        if (!added.ok()) return Error{added.error()};
        const double done = sequence.share();
        if (done <= 0) continue;
        progress.Update([&] {
            const std::chrono::duration<double> passed = std::chrono::steady_clock::now() - begin;
            const double left = passed.count() * (1 - done) / done;
            return raft::FormatText(_("recording: {percent}%, {seconds} s left"),
                                    {{"percent", static_cast<std::size_t>(done * 100)},
                                     {"seconds", static_cast<std::size_t>(left) + 1}})
                .In(language);
        });
    }
    return screen.Picture();
}

// Writes the last frame as NAME.png, unless that would overwrite a file that is not a poster.
Result<Done> WritePoster(const Image& image, const std::string& video_path, Language language) {
    constexpr const char* kMark = "The last picture of a film by Raftarium";
    const std::string path = std::filesystem::path(video_path).replace_extension(".png").string();
    std::error_code problem;
    const auto before = ReadWholeFile(path);
    const bool ours = before.ok() && before.value().substr(0, 200).find(kMark) != std::string::npos;
    if (ours || !std::filesystem::exists(path, problem)) return WritePng(image, path, kMark);
    ReportError(
        raft::FormatText(
            _("{path} was not overwritten, because it is not the last frame of an earlier video"),
            {{"path", path}}),
        language);
    return Done{};
}

}  // namespace

Result<bool> RecordVideo(session::Session& session, const views::UiState& ui,
                         const VideoOptions& video, PixelSize size, const std::string& path) {
    // Preparation can be slow and writes nothing, so a signal during it exits immediately.
    std::atomic<bool> prepares = true;
    const TerminationSignals signals([&prepares] {
        if (prepares) std::_Exit(kExitInterrupted);
    });
    const bool uses_ffmpeg =
        video.format == VideoFormat::kMp4 || video.format == VideoFormat::kWebm;
    if (uses_ffmpeg) {
        // 4:2:0 chroma subsampling needs even dimensions.
        size = {size.width & ~1, size.height & ~1};
    }
    const auto writable = CheckWritable(path);
    if (!writable.ok()) return Error{writable.error()};

    const auto plan = GoToBeginning(session, video);
    if (!plan.ok()) return Error{plan.error()};
    ColorCounts colors;
    if (!uses_ffmpeg) {
        auto counted = ColorsOf(session.script(), ui, video, size);
        if (!counted.ok()) return Error{counted.error()};
        colors = std::move(counted.value());
    }
    OffscreenRenderer screen(size);
    prepares = false;
    if (signals.received()) return false;
    const auto encoder = MakeEncoder(video, size, colors);
    if (!encoder.ok()) return Error{encoder.error()};
    FrameSequence sequence(screen, session, ui, plan.value());
    const auto last = Encode(sequence, screen, encoder.value(), signals, ui.language);
    if (signals.received()) return false;
    if (!last.ok()) return Error{last.error()};

    const auto bytes = encoder.value().finish();
    if (signals.received()) return false;
    if (!bytes.ok()) return Error{bytes.error()};
    const auto written = WriteFileAtomically(path, bytes.value());
    if (!written.ok()) return Error{written.error()};
    const auto poster = WritePoster(last.value(), path, ui.language);
    return poster.ok() ? Result<bool>(true) : Error{poster.error()};
}

}  // namespace app::exports
