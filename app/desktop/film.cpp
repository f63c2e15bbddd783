// Plans a video's timing, renders its frames offscreen, and passes them to an encoder.

#include "app/desktop/film.h"

#include <unistd.h>
#include <algorithm>
#include <atomic>
#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <future>
#include <limits>
#include <map>
#include <string>
#include <utility>

#include "app/desktop/film_encoder.h"
#include "app/desktop/picture.h"
#include "app/desktop/subcommands.h"
#include "app/files.h"
#include "app/terminal.h"
#include "raft/sim/language/teaching_commands.h"
#include "render/views/speed.h"
#include "render/views/translator.h"

namespace app {

namespace {

using raft::sim::kMillisecond;
using raft::sim::kSecond;
using raft::sim::Micros;

// ---- Frames ----

// Returns the simulated time that the rest of the script takes, not counting seeks.
Micros TimeLeftInScript(const Session& session) {
    using Stop = raft::sim::ScriptRunner::Stop;
    raft::sim::History history = session.history();
    raft::sim::ScriptRunner runner = session.runner();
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
Micros ReadingTime(const render::Narration& narration, raft::Language language) {
    constexpr Micros kLeast = 1500 * kMillisecond;
    constexpr Micros kLetter = 60 * kMillisecond;
    constexpr Micros kChineseCharacter = 200 * kMillisecond;
    std::string text = narration.reply.In(language);
    if (narration.state == render::Narration::State::kEnds) {
        text = narration.learned.In(language) + narration.next.In(language);
    }
    if (text.empty() && !narration.closed) {
        text = narration.text.In(language) + narration.wants.In(language);
        for (const auto& choice : narration.choices) text += choice.text.In(language);
    }
    Micros time = 0;
    for (const char c : text) {
        const bool chinese = static_cast<unsigned char>(c) >= 0xE3;
        if (raft::BeginsCharacter(c)) time += chinese ? kChineseCharacter : kLetter;
    }
    return std::max(time, kLeast);
}

bool TextsLeft(const Session& session) {
    const auto state = session.narration().state;
    return state != render::Narration::State::kNothing && state != render::Narration::State::kEnds;
}

// `VideoOptions` resolved to simulated times and frame counts.
struct FilmPlan {
    std::uint32_t fps = 0;
    ClockRange range{};
    std::map<Micros, std::string> captions{};
    bool by_texts = false;
    std::size_t last_text = std::numeric_limits<std::size_t>::max();
    // Unless `narrated`: `frames` frames follow the first one, and the session advances by `real`
    // every `per` frames.
    std::size_t frames = 0;
    Micros real = kSecond;
    Micros per = 1;
    Micros held = 0;  // Extra frames for which the last image is held.
};

Result<FilmPlan> GoToFirstText(Session& session, const FilmOptions& film, FilmPlan plan) {
    const std::size_t first = film.pages ? static_cast<std::size_t>(film.pages->first) : 1;
    const std::size_t texts = session.GoToPage(first);
    if (film.pages) {
        if (first == 0 || first > texts) {
            return Error{
                raft::Fill(_("there is no page {page}: {file} has {n} texts"),
                           {{"page", first}, {"file", session.script().source}, {"n", texts}})};
        }
        plan.last_text = static_cast<std::size_t>(film.pages->last);
    }
    const Micros from = plan.range.from.value_or(0);
    while (TextsLeft(session) && session.cluster().now() < from) {
        session.Apply(render::AskNarrator{});
        session.FinishWork();
    }
    if (TextsLeft(session)) return plan;
    return Error{raft::Fill(_("no text comes from {from} on; leave out --captions"),
                            {{"from", render::TimeText(from)}})};
}

// Seeks to the start of the video and returns how much simulated time it covers.
Micros GoToFirstMoment(Session& session, const FilmOptions& film, const ClockRange& range) {
    const Micros from = range.from.value_or(0);
    const auto& named = film.to && !film.to->by_clock() ? film.to : film.from;
    // A saved session is already at its end, so its past is replayed.
    Micros end = session.cluster().now();
    if (named && !named->by_clock()) {
        // So is the branch that contains a named event. `RangeOf` has checked that it occurs.
        (void)GoToMoment(session, *named);
        end = session.history().branches()[session.history().branch()].end.at;
    } else if (!session.script().kept) {
        session.SkipTo(from);
        return range.to ? *range.to - from : TimeLeftInScript(session);
    }
    session.Apply(render::GoToMoment{from});
    return range.to.value_or(end) - from;
}

// Plans the video and moves the session to its start.
Result<FilmPlan> GoToBeginning(Session& session, const FilmOptions& film) {
    constexpr std::size_t kFramesMax = 20'000;
    const LoadedScript& script = session.script();
    const auto range = RangeOf(script, film.from, film.to);
    if (!range.ok()) return Error{range.error()};
    FilmPlan plan{.fps = film.fps, .range = range.value(), .per = film.fps};
    for (const FilmCaption& caption : film.captions) {
        const auto from = TimeOf(script, caption.from, Edge::kBeginning);
        if (!from.ok()) return Error{from.error()};
        plan.captions[from.value()] = caption.text;
    }
    const bool whole =
        !film.from && !film.to && !film.speed && !film.length && film.captions.empty();
    const bool speaks = std::ranges::any_of(
        script.script.lines,
        [](const raft::sim::Script::Line& line) { return line.command.Is<raft::sim::Say>(); });
    // Narration skips what precedes the first text; only lessons and scenarios are written for
    // that.
    const bool told = !script.lesson.empty() || FindScenario(script.source);
    plan.by_texts = film.by_texts || (whole && speaks && told && !script.kept);
    if (plan.by_texts) return GoToFirstText(session, film, plan);

    const Micros shown = GoToFirstMoment(session, film, plan.range);
    if (shown <= 0) {
        return Error{raft::Fill(_("the script ends before there is anything to record from {from} "
                                  "on; --to says how far the film shall go"),
                                {{"from", render::TimeText(plan.range.from.value_or(0))}})};
    }
    const Micros end = plan.range.from.value_or(0) + shown;
    if (const auto late = plan.captions.upper_bound(end); late != plan.captions.end()) {
        return Error{raft::Fill(_("the film ends at {time}, before the caption \"{text}\"; give "
                                  "that an earlier moment"),
                                {{"time", render::TimeText(end)}, {"text", late->second}})};
    }
    const auto rounded_up = [](Micros a, Micros b) { return (a + b - 1) / b; };
    render::Speed speed = film.speed.value_or(render::kSpeedDefault);
    if (film.length) {
        // Speeds are discrete, so the time per frame is adjusted to reach the exact length.
        speed = render::SpeedFrom(static_cast<double>(shown) / static_cast<double>(*film.length));
        plan.real = rounded_up(shown * kMillisecond, speed);
        // Hold the last frame, so that it can be read before the video loops.
        plan.held = std::min(*film.length / 5, 2 * kSecond) * film.fps / kSecond;
        plan.per = std::max<Micros>(*film.length * film.fps / kSecond - plan.held - 1, 1);
    }
    plan.frames = static_cast<std::size_t>(
        film.length ? plan.per : rounded_up(shown * film.fps, speed * kMillisecond));
    session.SetSpeed(speed);
    session.PlayThrough();
    if (plan.frames < kFramesMax) return plan;
    return Error{raft::Fill(_("this film would have {frames} pictures, and {most} are the most; "
                              "choose --from and --to, or a shorter --length"),
                            {{"frames", plan.frames + 1}, {"most", kFramesMax}})};
}

// Plays the session and yields each image with the number of frames for which it is shown.
class FilmRoll {
  public:
    // REQUIRES: `session` is at the start of the video.
    FilmRoll(OffscreenScreen& screen, Session& session, render::UiState ui, const FilmPlan& film)
        : screen_(screen), session_(session), ui_(std::move(ui)), film_(film) {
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

    OffscreenScreen& screen_;
    Session& session_;
    render::UiState ui_;
    const FilmPlan& film_;
    std::size_t begun_ = 0;   // Frames so far.
    std::size_t frames_ = 1;  // For the current image.
    std::size_t read_ = 0;    // Frames that have shown the current page.
    bool over_ = false;       // If narrated: this was the last image.
};

void FilmRoll::Draw() {
    // Use differences of absolute times, so that rounding errors do not accumulate.
    const auto moment = [&](std::size_t frame) {
        return static_cast<Micros>(frame) * film_.real / film_.per;
    };
    const Micros real = begun_ == 0 ? 0 : moment(begun_) - moment(begun_ - 1);
    screen_.Frame(session_, ui_, real);
    if (ui_.slide && !film_.captions.empty()) {
        const auto next = film_.captions.upper_bound(session_.cluster().now());
        const std::string due = next == film_.captions.begin() ? "" : std::prev(next)->second;
        if (std::exchange(ui_.slide->caption, due) != due) screen_.Frame(session_, ui_);
    }
    frames_ = 1;
    begun_ += 1;
}

bool FilmRoll::Next() {
    if (film_.by_texts) return NextWithTexts();
    // Playback stops if the script fails or the history is full.
    if (begun_ > film_.frames || !session_.playing()) return false;
    // The last image stays on screen, so it must not show a commit mid-animation.
    if (begun_ == film_.frames) ui_.reduced_motion = true;
    Draw();
    if (begun_ > film_.frames) frames_ += static_cast<std::size_t>(film_.held);
    return true;
}

bool FilmRoll::NextWithTexts() {
    if (over_) return false;
    const render::Narration narration = session_.front().narration();
    using State = render::Narration::State;
    const render::Narration told = session_.narration();
    const bool leaves = told.state == State::kMoves || told.state == State::kEnds;
    // A scenario has no closing page, so its last text was the last image.
    if (told.page + (leaves ? 1 : 0) > film_.last_text || told.state == State::kNothing)
        return false;
    const auto& to = film_.range.to;
    over_ = !TextsLeft(session_) || (to && session_.cluster().now() > *to);
    Draw();
    if (!over_ && narration.state == State::kMoves) return true;
    // Allow half a second for animations, then hold the image. The last one is held at once.
    read_ += 1;
    if (!over_ && read_ <= film_.fps / 2) return true;
    const auto needed =
        static_cast<std::size_t>(ReadingTime(narration, ui_.language) * film_.fps / kSecond);
    frames_ = std::max(needed, read_) - read_ + 1;
    read_ = 0;
    if (!over_) session_.Apply(render::AskNarrator{});
    session_.FinishWork();
    return true;
}

double FilmRoll::share() const {
    const render::Narration narration = session_.narration();
    const std::size_t done = film_.by_texts ? narration.page : begun_;
    const std::size_t all = film_.by_texts ? narration.pages + 1 : film_.frames + 1;
    return static_cast<double>(done) / static_cast<double>(all);
}

// ---- Progress on the terminal ----

// A progress line on standard error that is erased at the end.
class Progress {
  public:
    explicit Progress(raft::Language language) : translator_(language) {}
    ~Progress() {
        if (shown_) std::fputs(kClear, stderr);
    }
    Progress(const Progress&) = delete;
    Progress& operator=(const Progress&) = delete;

    void Show(double share) {
        const std::chrono::duration<double> passed = std::chrono::steady_clock::now() - begun_;
        if (!terminal_ || passed.count() < next_ || share <= 0) return;
        next_ = passed.count() + 0.2;
        shown_ = true;
        const double left = passed.count() * (1 - share) / share;
        const std::string line =
            translator_.Say(raft::Fill(_("recording: {percent} %, {seconds} s left"),
                                       {{"percent", static_cast<std::size_t>(share * 100)},
                                        {"seconds", static_cast<std::size_t>(left) + 1}}));
        std::fputs((kClear + line).c_str(), stderr);
    }

  private:
    static constexpr const char* kClear = "\r\033[K";

    render::Translator translator_;
    bool terminal_ = isatty(STDERR_FILENO) == 1;
    std::chrono::steady_clock::time_point begun_ = std::chrono::steady_clock::now();
    double next_ = 0.5;  // Seconds until the next update; short jobs show nothing.
    bool shown_ = false;
};

// ---- Recording ----

// Builds the colour histogram in a first pass at two frames per second.
Result<ColourCounts> ColoursOf(const LoadedScript& script, const render::UiState& ui,
                               FilmOptions film, Pixels size) {
    film.fps = 2;
    Session session{LoadedScript(script)};
    const auto plan = GoToBeginning(session, film);
    if (!plan.ok()) return Error{plan.error()};
    auto screen = OffscreenScreen::Make(size);
    if (!screen.ok()) return Error{screen.error()};
    FilmRoll roll(*screen.value(), session, ui, plan.value());
    ColourCounts counts;
    while (roll.Next()) CountColours(screen.value()->Picture(), counts);
    return counts;
}

Result<FilmEncoder> MakeEncoder(const FilmOptions& film, PictureSize size,
                                const ColourCounts& colours) {
    if (film.format == FilmFormat::kGif) return MakeGif(size, film.fps, colours);
    if (film.format == FilmFormat::kWebp) return MakeWebp(size, film.fps, colours);
    return MakeVideo(size, film.fps, film.format);
}

// Encodes each image while the next one is drawn. Returns the last image.
Result<Image> Encode(FilmRoll& roll, const OffscreenScreen& screen, const FilmEncoder& encoder,
                     const EndSignals& signals, raft::Language language) {
    Progress progress(language);
    Image image;
    std::future<Result<Done>> added;
    while (!signals.came() && roll.Next()) {
        Image next = screen.Picture();
        if (added.valid()) {
            const auto result = added.get();
            if (!result.ok()) return Error{result.error()};
        }
        image = std::move(next);
        added = std::async(std::launch::async, [&encoder, &image, frames = roll.frames()] {
            return encoder.add(image, frames);
        });
        progress.Show(roll.share());
    }
    if (added.valid()) {
        const auto result = added.get();
        if (!result.ok()) return Error{result.error()};
    }
    return image;
}

// Writes the last frame as NAME.png, unless that would overwrite a file that is not a poster.
Result<Done> WritePoster(const Image& image, const RenderOptions& options) {
    constexpr const char* kMark = "The last picture of a film by Raftarium";
    const std::string path = std::filesystem::path(options.out).replace_extension(".png").string();
    std::error_code problem;
    const auto before = ReadWhole(path);
    const bool ours = before.ok() && before.value().substr(0, 200).find(kMark) != std::string::npos;
    if (ours || !std::filesystem::exists(path, problem)) return WritePng(image, path, kMark);
    Complain(
        raft::Fill(_("{path} is no film's last picture, so it stays as it is"), {{"path", path}}),
        options.language);
    return Done{};
}

}  // namespace

Result<bool> RecordFilm(Session& session, const render::UiState& ui, const RenderOptions& options) {
    const FilmOptions& film = *options.film;
    // Preparation can be slow and writes nothing, so a signal during it exits immediately.
    std::atomic<bool> prepares = true;
    const EndSignals signals([&prepares] {
        if (prepares) std::_Exit(kInterrupted);
    });
    PictureSize size = options.size;
    const bool video = film.format == FilmFormat::kMp4 || film.format == FilmFormat::kWebm;
    if (video) {
        // 4:2:0 chroma subsampling needs even dimensions.
        size = {size.width & ~1, size.height & ~1};
    }
    const Pixels pixels{size.width, size.height};
    const auto writable = ExpectToWrite(options.out);
    if (!writable.ok()) return Error{writable.error()};

    const auto plan = GoToBeginning(session, film);
    if (!plan.ok()) return Error{plan.error()};
    ColourCounts colours;
    if (!video) {
        auto counted = ColoursOf(session.script(), ui, film, pixels);
        if (!counted.ok()) return Error{counted.error()};
        colours = std::move(counted.value());
    }
    const auto screen = OffscreenScreen::Make(pixels);
    if (!screen.ok()) return Error{screen.error()};
    prepares = false;
    if (signals.came()) return false;
    const auto encoder = MakeEncoder(film, size, colours);
    if (!encoder.ok()) return Error{encoder.error()};
    FilmRoll roll(*screen.value(), session, ui, plan.value());
    const auto last = Encode(roll, *screen.value(), encoder.value(), signals, options.language);
    if (signals.came()) return false;
    if (!last.ok()) return Error{last.error()};

    const auto bytes = encoder.value().finish();
    if (signals.came()) return false;
    if (!bytes.ok()) return Error{bytes.error()};
    const auto written = WriteWhole(options.out, bytes.value());
    if (!written.ok()) return Error{written.error()};
    const auto poster = WritePoster(last.value(), options);
    return poster.ok() ? Result<bool>(true) : Error{poster.error()};
}

}  // namespace app
