// Playback, intents and commands of a `Session`. Opening and saving are in
// app/session/session_file.cpp.

#include "app/session/session.h"

#include <algorithm>
#include <utility>
#include <variant>

#include "raft/base/check.h"
#include "raft/sim/history/history_queries.h"
#include "raft/sim/script/history_commands.h"
#include "raft/sim/script/profiles.h"
#include "raft/sim/script/script.h"
#include "raft/sim/script/setup_commands.h"
#include "raft/sim/script/time_commands.h"

namespace app {

using raft::sim::Command;
using raft::sim::Event;
using raft::sim::EventId;
using raft::sim::GoTo;
using raft::sim::Micros;
using raft::sim::StepUnit;

// ---- The session and its clock ----

namespace {

// The message for when stepping finds no further event of this kind.
raft::MsgId NoFurther(StepUnit unit) {
    switch (unit) {
        case StepUnit::kMessage:
            return _("no further message that arrives came");
        case StepUnit::kRole:
            return _("no further change of role came");
        case StepUnit::kCommit:
            return _("no further commit came");
        case StepUnit::kTerm:
            return _("no further new term came");
        case StepUnit::kViolation:
            return _("no further violation came");
        case StepUnit::kBookmark:
            return _("no further bookmark came");
        case StepUnit::kEvent:
        case StepUnit::kStage:
            break;  // `StepToNext` never uses these.
    }
    return {};
}

}  // namespace

Session::Session(LoadedScript script, raft::sim::HistoryLimits limits)
    : limits_(std::move(limits)) {
    Begin(std::move(script));
    if (!script_.saved) return;
    while (!ReplaySlice()) continue;
    RestoreSavedPosition();
}

// ---- The clock ----

void Session::Advance(Micros real) {
    // The time per frame that background work may use.
    constexpr std::chrono::milliseconds kBeside{12};
    host_.recorder.Follow(*this);
    if (scene_) return scene_->Advance(real);
    if (at_work() != nullptr) {
        return WorkUntil(TimeSlice(kBeside));
    }
    if (check_ && !check_->runs().over()) check_->GoOn(TimeSlice(kBeside));
    game_.Follow(history_, TimeSlice(kBeside));
    if (narrator_.on()) {
        WithNarrator([&] { narrator_.Advance(run(), real); });
        return;
    }
    if (pauses_) SetSpeed(speed());
    const Micros length = playback_.Take(real);
    if (length > 0) PlayForFrame(length);
}

void Session::PlayForFrame(Micros length) {
    // Limit the events per frame; a busy cluster then plays more slowly.
    constexpr EventId kEventsMax = 10'000;
    // Video frames are not drawn in real time, so they need no limit.
    if (!pauses_) {
        GoOn(length);
        return FinishWork();
    }
    const EventId last = cluster().last_event() + kEventsMax;
    while (length > 0 && playback_.playing() && cluster().last_event() < last &&
           !has_pending_work()) {
        const Micros piece = std::min(length, raft::sim::kMillisecond);
        GoOn(piece);
        length -= piece;
    }
}

bool Session::playing() const {
    return narrator_.on() ? narrator_.playing() : playback_.playing();
}

// The default playback speed. Real systems take seconds for what the paper does in milliseconds.
static raft::sim::Speed NaturalSpeedOf(const raft::sim::Cluster& cluster) {
    if (cluster.recorded() && !cluster.recorded()->logs) return raft::sim::SpeedFrom(2);
    return raft::sim::Profiles()[cluster.options().like].speed;
}

raft::sim::Speed Session::speed() const {
    const raft::sim::Speed own = NaturalSpeedOf(cluster());
    if (narrator_.on()) return own == raft::sim::kSpeedDefault ? raft::sim::Narrator::kSpeed : own;
    return own == speed_of_ || !pauses_ ? playback_.speed() : own;
}

void Session::SetSpeed(raft::sim::Speed speed) {
    speed_of_ = NaturalSpeedOf(cluster());
    playback_.SetSpeed(speed);
}

void Session::GoOn(Micros length) {
    using Stop = raft::sim::ScriptRunner::Stop;
    // Without pauses, the runner also stops after each text; only then can the script go on to a
    // new cluster unattended.
    const auto goes_on = [&](Stop stop) {
        return stop == Stop::kAboutToJump || stop == Stop::kArrives ||
               (!pauses_ && (stop == Stop::kPauseHere || stop == Stop::kNarrated));
    };
    auto stop = Stop::kAboutToJump;
    while (goes_on(stop)) {
        const Micros before = history_.now();
        stop = runner_.GoOn(history_, before + length, !pauses_);
        if (stop == Stop::kFinished) history_.RunUntil(before + length);
        if (const auto status = history_.TakeFailure(); !status.ok()) {
            playback_.Pause();
            ReportError(status.error());
        }
        // After the script seeks, the remaining time passes at the new position.
        if (stop != Stop::kArrives) length -= history_.now() - before;
        OnStop(stop);
        Sync();
    }
}

void Session::PlayThrough() {
    pauses_ = false;
    playback_.Play();
}

void Session::SkipTo(Micros at) {
    // One second at a time, to bound the number of buffered events.
    while (history_.now() < at && !history_.full())
        GoOn(std::min(at - history_.now(), raft::sim::kSecond));
}

void Session::OnStop(raft::sim::ScriptRunner::Stop stop) {
    if (stop == raft::sim::ScriptRunner::Stop::kPauseHere && pauses_) playback_.Pause();
    if (stop != raft::sim::ScriptRunner::Stop::kProblem || !runner_.problem()) return;
    // After a failure, the rest of the script is dropped and the user takes over.
    playback_.Pause();
    problem_ = runner_.TakeProblem();
    ReportError(problem_->sentence);
}

bool Session::at_end() const {
    return runner_.finished(history_) && !history_.NextDue().has_value();
}

bool Session::worth_saving() const {
    return modified_ || history_.branches().size() > 1 || history_.branches().front().end.at > 0;
}

void Session::ReportError(raft::LocalizedText sentence) {
    notice_ = {std::move(sentence), raft::sim::Tone::kBad, true};
}

// ---- Intents ----

void Session::Apply(const render::Intent& intent) {
    if (const auto* tell = std::get_if<render::NarratorRequest>(&intent)) return Follow(*tell);
    const bool elsewhere = std::holds_alternative<render::OpenScenario>(intent) ||
                           std::holds_alternative<render::Restart>(intent) ||
                           std::holds_alternative<render::Quit>(intent);
    // The recording of a lesson continues across its scenes.
    const bool toggles_recording =
        std::holds_alternative<render::ToggleVideoRecording>(intent) && InLesson();
    if (scene_ && !elsewhere && !toggles_recording) return scene_->Apply(intent);
    if (ApplyBackgroundIntent(intent)) return;
    if (elsewhere || !has_pending_work()) return ApplyNow(intent);
    // Earlier work finishes first.
    work_.wanted.push_back(intent);
}

void Session::ApplyNow(const render::Intent& intent) {
    if (const auto* answer = std::get_if<render::GiveAnswer>(&intent)) {
        return WithNarrator([&] { narrator_.Answer(run(), answer->choice); });
    }
    if (narrator_.on() && std::holds_alternative<render::StepEvents>(intent)) {
        // Step without running script lines, which belong to the transition to the next page.
        return WithNarrator([&] { narrator_.Step(run()); });
    }
    const auto* const next = std::get_if<render::StepToNext>(&intent);
    if (next != nullptr && InLesson()) return Act(raft::sim::StepOnce{next->unit, 1});
    if (narrator_.on() && (std::holds_alternative<render::Play>(intent) ||
                           std::holds_alternative<render::Pause>(intent))) {
        return narrator_.SetRunning(std::holds_alternative<render::Play>(intent));
    }
    if (const auto* command = std::get_if<raft::sim::Command>(&intent)) {
        Act(*command);
    } else if (const auto* run = std::get_if<render::RunCommandText>(&intent)) {
        if (const auto typed = ParseTypedLine(run->text)) Act(*typed);
    } else if (std::holds_alternative<render::Play>(intent)) {
        playback_.Play();
    } else if (std::holds_alternative<render::Pause>(intent)) {
        playback_.Pause();
    } else if (const auto* steps = std::get_if<render::StepEvents>(&intent)) {
        playback_.Pause();
        int done = 0;
        while (done < steps->count && StepOne()) done += 1;
        if (done > 0) last_command_ = done == 1 ? "step" : "step " + std::to_string(done);
    } else if (const auto* step = std::get_if<render::StepToNext>(&intent)) {
        playback_.Pause();
        StepTo(step->unit);
        RunInitialSlices();
    } else if (const auto* moment = std::get_if<render::GoToTime>(&intent)) {
        if (InLesson()) return Act(GoTo{.at = std::max<Micros>(moment->at_us, 0)});
        Scrub(moment->at_us);
    } else if (const auto* event = std::get_if<render::GoToEvent>(&intent)) {
        Act(GoTo{.kind = GoTo::Kind::kEvent, .event = event->event_id});
    } else if (const auto* speed = std::get_if<render::SetSpeed>(&intent)) {
        SetSpeed(raft::sim::SpeedFrom(speed->speed));
    } else if (const auto* open = std::get_if<render::OpenScenario>(&intent)) {
        if (!open->text.empty()) return Open(OpenScriptText(open->path, open->text));
        OpenChosen(open->path, open->page);
    } else if (std::holds_alternative<render::Restart>(intent)) {
        Restart();
    } else if (const auto* toggle = std::get_if<render::ToggleVideoRecording>(&intent)) {
        host_.recorder.Press(*this, *toggle);
    } else if (const auto* save = std::get_if<render::SaveScript>(&intent)) {
        SaveAs(save->path);
    } else if (const auto* answer = std::get_if<render::ResolveDamagedFile>(&intent)) {
        files_.damaged.reset();
        auto good = std::exchange(files_.good_part, std::nullopt);
        if (answer->open && good && good->saved) {
            Open(OpenedScript(std::move(*good)));
        } else if (answer->open && good) {
            Begin(std::move(*good));
            RunInitialSlices();
        }
    } else if (std::holds_alternative<render::Quit>(intent)) {
        quit_ = true;
    }
}

bool Session::StepOne() {
    const bool stepped = runner_.StepOne(history_);
    if (runner_.problem()) OnStop(raft::sim::ScriptRunner::Stop::kProblem);
    Sync();
    return stepped;
}

bool Session::Passed(EventId before, StepUnit unit) const {
    // The events just simulated are the last ones in the event list.
    for (EventId id = before + 1; id <= cluster().last_event(); ++id) {
        const Event* event = story().Find(id);
        if (event != nullptr && raft::sim::IsStep(*event, unit)) return true;
    }
    return false;
}

bool Session::PreparesBookmark() const {
    const std::vector<std::string> rest = runner_.RemainingLines(history_, history_.branch());
    return std::any_of(rest.begin(), rest.end(),
                       [](const std::string& line) { return line.starts_with("bookmark"); });
}

void Session::StepTo(StepUnit unit) {
    const raft::sim::StepOnce command{unit, 1};
    // Remaining script lines are executed at their proper times.
    if (unit == StepUnit::kBookmark) {
        const raft::sim::Position before = history_.position();
        Do(command);
        if (history_.position() != before || !PreparesBookmark()) return;
        // The script sets another bookmark in time that has not been simulated yet.
        notice_ = {};
        if (!history_.at_end()) Do(GoTo{.kind = GoTo::Kind::kEnd});
    } else if (runner_.finished(history_)) {
        if (at_end()) return ReportError(NoFurther(unit));
        return DoIncrementally(command);
    }
    // Far more than any election takes.
    constexpr int kStepsMax = 100'000;
    constexpr Micros kLengthMax = 60 * raft::sim::kSecond;
    work_.jobs.push_front([command, unit, marked = BookmarkCount(),
                           end = history_.now() + kLengthMax,
                           left = kStepsMax](Session& session) mutable {
        constexpr int kEachTime = 200;
        for (int i = 0; i < kEachTime; ++i, --left) {
            const EventId before = session.cluster().last_event();
            if (left == 0 || session.history_.now() >= end || !session.StepOne()) {
                session.notice_ = {NoFurther(unit), raft::sim::Tone::kNotable};
                return true;
            }
            const bool there = unit == StepUnit::kBookmark ? session.BookmarkCount() > marked
                                                           : session.Passed(before, unit);
            if (!there) continue;
            session.last_command_ = raft::sim::Print(command);
            return true;
        }
        return false;
    });
}

std::size_t Session::BookmarkCount() const {
    return history_.branches()[history_.branch()].bookmarks.size();
}

// ---- Helpers for commands ----

namespace {

bool IsJump(const Command& command) {
    return command
        .Is<raft::sim::GoBack, GoTo, raft::sim::SwitchBranch, raft::sim::Undo, raft::sim::Redo>();
}

// The script that a restart uses for a cluster created by a command.
LoadedScript FreePlay(std::uint64_t seed, const Command& cluster) {
    LoadedScript script;
    script.title = _("Free play");
    script.view = "logs";
    for (const Command& command : {Command{raft::sim::SetSeed{seed}}, cluster}) {
        script.script.lines.push_back({0, raft::sim::Print(command), command});
    }
    return script;
}

}  // namespace

// ---- Commands ----

std::optional<Command> Session::ParseTypedLine(const std::string& text) {
    const raft::sim::ParseContext names{static_cast<std::uint32_t>(cluster().servers().size())};
    auto parsed = raft::sim::ParseLine(text, names);
    if (!parsed) return std::nullopt;
    if (const auto* error = std::get_if<raft::sim::SyntaxError>(&*parsed)) {
        ReportError(error->error);
        return std::nullopt;
    }
    return std::get<Command>(std::move(*parsed));
}

void Session::RunText(const std::string& text) {
    if (const auto command = ParseTypedLine(text)) DoIncrementally(*command);
}

void Session::Act(const Command& command) {
    if (InLesson() && KindOf(command) != raft::sim::CommandKind::kQuestion) {
        if (!narrator_.waits_for_act()) {
            return ReportError(
                _("The lesson holds the cluster until it gives you something to do."));
        }
        const bool of_task = KindOf(command) != raft::sim::CommandKind::kHistory || IsJump(command);
        const bool elsewhere = command.Is<raft::sim::MakeCluster, raft::sim::SwitchBranch>();
        if (!of_task || elsewhere) {
            return ReportError(
                _("a task has one cluster and one future; \"try it yourself\" has more"));
        }
    }
    DoIncrementally(command);
    RunInitialSlices();
}

raft::sim::Status Session::Do(const Command& command) {
    if (command.Is<raft::sim::MakeCluster>()) return StartNewCluster(command);
    if (raft::LocalizedText why_not = game_.WhyNot(command); !why_not.empty()) {
        ReportError(why_not);
        return raft::sim::Refused(std::move(why_not));
    }
    const bool asks = KindOf(command) == raft::sim::CommandKind::kQuestion;
    if (!asks) narrator_.BeforeAct(run());
    const auto stood = runner_.BranchAtScript(history_);
    return AfterCommand(command, stood, undo_stack_.Do(history_, command));
}

raft::sim::Status Session::AfterCommand(const Command& command,
                                        std::optional<raft::sim::BranchId> stood,
                                        raft::sim::Status status) {
    const bool asks = KindOf(command) == raft::sim::CommandKind::kQuestion;
    runner_.Follow(history_, stood);
    if (status.ok() && !asks) narrator_.AfterAct(run());
    if (!status.ok()) {
        Sync();
        ReportError(status.error());
        return status;
    }
    last_command_ = raft::sim::Print(command);
    notice_ = {};
    if (IsJump(command)) playback_.Pause();
    const bool passes = KindOf(command) == raft::sim::CommandKind::kTime;
    if (IsAction(command) || (passes && history_.at_end())) {
        modified_ = true;
        runner_.IgnoreFailures(history_.branch());
    }
    Sync();
    return Status::Ok();
}

raft::sim::Status Session::StartNewCluster(const Command& command) {
    Leave();
    if (auto status = history_.Do(command); !status.ok()) {
        ReportError(status.error());
        return status;
    }
    id_ = NextId();
    script_ = FreePlay(cluster().seed(), command);
    narrator_ = raft::sim::Narrator();
    game_ = raft::sim::Referee();
    continued_ = false;
    undo_stack_.Clear();
    runner_ = raft::sim::ScriptRunner();
    feed_.Clear();
    feed_.IgnoreJumps(history_);
    last_command_ = raft::sim::Print(command);
    notice_ = {};
    modified_ = true;
    Sync();
    return Status::Ok();
}

void Session::Scrub(Micros at) {
    playback_.Pause();
    history_.GoUntil(std::max<Micros>(at, 0));
    last_command_ = raft::sim::Print(raft::sim::GoTo{.at = history_.now()});
    Sync();
}

// Defined here so that they are compiled only once.
Session::Session() = default;
Session::Session(Session&& other) noexcept = default;
Session& Session::operator=(Session&& other) noexcept = default;
Session::~Session() = default;

}  // namespace app
