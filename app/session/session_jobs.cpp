// The incremental jobs of a `Session`: work that outlasts a frame runs in slices, so that the UI
// can show progress and cancel it.
//
// Each call of a job does one slice. A script being opened lives in a second session, next to the
// one on screen, until its jobs have finished.

#include <algorithm>
#include <filesystem>
#include <limits>
#include <utility>

#include "app/os/result.h"
#include "app/session/log_files.h"
#include "app/session/session.h"
#include "raft/logs/trace_scripts.h"
#include "raft/sim/script/history_commands.h"
#include "raft/sim/script/script.h"
#include "raft/sim/script/time_commands.h"

namespace app {

using raft::sim::Command;
using raft::sim::EventId;
using raft::sim::Micros;

static raft::LocalizedText TooFarForLink() {
    return _("more happens on the way there than a link can lead over");
}

// ---- Running and cancelling jobs ----

const Session* Session::at_work() const {
    if (work_.next) return work_.next.get();
    return has_pending_work() ? this : nullptr;
}

bool Session::has_pending_work() const {
    return narrator_.runs_ahead() || runner_.is_seeking(history_) || !work_.jobs.empty();
}

void Session::RunWorkSlice() {
    if (narrator_.runs_ahead()) return WithNarrator([&] { narrator_.GoOn(run()); });
    if (runner_.is_seeking(history_)) {
        OnStop(runner_.GoOn(history_, history_.now()));
        return Sync();
    }
    // The job may push others in front of itself.
    const auto job = work_.jobs.begin();
    if ((*job)(*this)) work_.jobs.erase(job);
    if (work_.lost) work_.jobs.clear();
}

void Session::WorkUntil(const std::function<bool()>& enough) {
    Session& worker = work_.next ? *work_.next : *this;
    while (worker.has_pending_work()) {
        worker.RunWorkSlice();
        if (enough()) break;
    }
    while (!work_.wanted.empty() && at_work() == nullptr) {
        const render::Intent next = std::move(work_.wanted.front());
        work_.wanted.pop_front();
        ApplyNow(next);
    }
    if (work_.next && !work_.next->has_pending_work()) AdoptLoadedSession();
}

void Session::RunInitialSlices() {
    // The narrator has already used its own budget.
    if ((work_.next ? *work_.next : *this).narrator_.runs_ahead()) return;
    // A count rather than a time, to be deterministic.
    constexpr int kPiecesAtOnce = 25;
    WorkUntil([pieces = 0]() mutable { return ++pieces == kPiecesAtOnce; });
}

void Session::FinishWork() {
    while (at_work() != nullptr) WorkUntil([] { return false; });
}

render::JobStatus Session::work() const {
    render::JobStatus work = work_.shown;
    if (work.what.empty() && !script_.saved) work.what = script_.title;
    if (work.until == 0) work.until = runner_.EndOfLine(history_).value_or(0);
    return work;
}

void Session::CancelJob() {
    if (work_.next) {
        work_.next.reset();
        notice_ = {_("Cancelled. All is as it was."), raft::sim::Tone::kPlain};
    } else if (has_pending_work()) {
        StopWork();
    } else if (check_ && !check_->runs().over()) {
        check_->Cancel();
    } else {
        check_.reset();
    }
}

void Session::StopWork() {
    work_.jobs.clear();
    work_.wanted.clear();
    const bool back = work_.passage.before != nullptr || narration().page > 0;
    history_.CancelRun(std::exchange(work_.passage, {}));
    if (narrator_.runs_ahead() && narration().page > 0) {
        WithNarrator([&] { narrator_.GoBack(run()); });
    } else if (narrator_.runs_ahead()) {
        // There is no page to return to, so end the narration.
        narrator_ = raft::sim::Narrator();
    }
    if (runner_.is_seeking(history_)) runner_.Jump(history_, runner_.next_line(history_));
    playback_.Pause();
    Sync();
    notice_ = {back ? raft::LocalizedText(_("Cancelled. All is as it was."))
                    : raft::FormatText(_("Stopped at {time}."),
                                       {{"time", raft::sim::TimeText(history_.now())}}),
               raft::sim::Tone::kPlain};
}

// ---- Commands ----

void Session::DoIncrementally(const Command& command, const Refused& refused) {
    if (!raft::sim::TakesTime(command) || !game_.WhyNot(command).empty()) {
        const auto status = Do(command);
        if (!status.ok() && refused) refused(*this, status.error());
        return;
    }
    narrator_.BeforeAct(run());
    // If jobs are pending, this command is part of a larger task that has its own label.
    if (work_.jobs.empty()) work_.shown.what = raft::LocalizedText(raft::sim::Print(command));
    work_.shown.from = history_.now();
    work_.shown.until = 0;
    if (const auto* run = command.As<raft::sim::RunFor>()) {
        work_.shown.until = work_.shown.from + run->length;
    } else if (const auto* until = command.As<raft::sim::RunUntilHolds>()) {
        work_.shown.until = work_.shown.from + until->within;
    } else if (const auto* go = command.As<raft::sim::GoTo>()) {
        work_.shown.until = go->at;
    }
    const auto stood = runner_.BranchAtScript(history_);
    work_.passage = history_.Begin(command);
    work_.jobs.push_front([command, stood, refused](Session& session) {
        const EventId last = session.cluster().last_event();
        const bool too_far = session.work_.events_max > 0 && last > session.work_.events_max;
        if (too_far) session.history_.CancelRun(session.work_.passage);
        if (!too_far &&
            !session.work_.passage.advance(session.history_, last + raft::sim::kEventsPerSlice)) {
            session.Sync();
            return false;
        }
        session.work_.passage = {};
        auto status = session.history_.TakeFailure();
        if (too_far) status = raft::sim::Refused(TooFarForLink());
        status = session.AfterCommand(command, stood, std::move(status));
        if (!status.ok() && refused) refused(session, status.error());
        session.work_.shown.until = 0;
        if (session.work_.jobs.size() == 1) session.work_.shown = {};
        return true;
    });
}

void Session::PassTime(Micros to, const Refused& refused) {
    work_.jobs.push_front([to, refused, begun = false](Session& session) mutable {
        const Micros now = session.history_.now();
        if (std::exchange(begun, true) && now >= to) return true;
        const Micros length = std::min(std::max<Micros>(to - now, 0), raft::sim::kMaxDuration);
        session.DoIncrementally(raft::sim::RunFor{length}, refused);
        return false;
    });
}

// ---- Scripts ----

bool Session::SkipSlice(Micros at) {
    const EventId last = cluster().last_event() + raft::sim::kEventsPerSlice;
    const bool pauses = std::exchange(pauses_, false);
    do {
        // Step at least 100 µs, which is too short to hold many events.
        const Micros soon = history_.now() + 100;
        GoOn(std::min(at, std::max(soon, history_.NextDue().value_or(at))) - history_.now());
    } while (history_.now() < at && cluster().last_event() < last && !history_.full());
    pauses_ = pauses;
    const bool too_far = work_.events_max > 0 && cluster().last_event() > work_.events_max;
    if (too_far || (work_.events_max > 0 && history_.full())) work_.lost = TooFarForLink();
    return history_.now() >= at || history_.full() || work_.lost;
}

void Session::SkipToIncrementally(Micros at) {
    if (at <= history_.now() || work_.next) return;
    work_.shown = {.from = history_.now(), .until = at};
    work_.jobs.push_back([at](Session& session) { return session.SkipSlice(at); });
    RunInitialSlices();
}

bool Session::FinishScriptSlice() {
    if (runner_.finished(history_)) return true;
    if (!runner_.BranchAtScript(history_)) history_.Go(runner_.ScriptCursor(history_));
    OnStop(runner_.RunSlice(history_));
    Sync();
    return runner_.finished(history_);
}

void Session::FinishScript() {
    while (!FinishScriptSlice()) continue;
}

bool Session::ReplaySlice() {
    if (runner_.finished(history_)) return true;
    const auto stop = runner_.RunSlice(history_);
    // Replayed events are not shown.
    history_.ClearEvents();
    OnStop(stop);
    return runner_.finished(history_);
}

// ---- Loading another session ----

void Session::LoadInBackground(LoadedScript script, std::size_t page) {
    work_.next.reset(new Session);
    Session& next = *work_.next;
    next.host_.narrates = host_.narrates;
    if (script.saved) {
        next.Begin(std::move(script));
        next.work_.jobs.push_back([](Session& session) { return session.ReplaySlice(); });
    } else {
        next.BeginPlaying(std::move(script));
    }
    if (page > 1) next.work_.jobs.push_back([page](Session& s) { return s.ReadOn(page); });
    RunInitialSlices();
}

static Result<LoadedScript> RecordingIn(LogFiles& files) {
    const auto reading = files.Finish();
    if (!reading.ok()) return Error{reading.error()};
    const raft::logs::ClusterTrace& trace = reading.value().traces[0];
    return LoadScriptText(
        "recording.raft",
        ReplayScript(trace, AnalyzeTrace(trace), raft::kDistantPast, trace.log_events.back().at));
}

void Session::OpenDropped(const std::vector<std::string>& paths) {
    std::error_code problem;
    if (!std::filesystem::is_directory(paths[0], problem) &&
        std::ranges::none_of(paths, LooksLikeLog)) {
        return Apply(render::OpenScenario{paths[0]});
    }
    work_.next.reset(new Session);
    work_.next->host_.narrates = host_.narrates;
    work_.next->work_.jobs.push_back([files = std::make_shared<LogFiles>(paths)](Session& next) {
        next.work_.shown = {.what = _("Reading logs"), .detail = files->Progress()};
        if (files->ReadOn()) return false;
        auto script = RecordingIn(*files);
        if (!script.ok()) next.work_.lost = script.error();
        if (script.ok()) next.work_.read = std::move(script.value());
        return true;
    });
    RunInitialSlices();
}

void Session::AdoptLoadedSession() {
    const std::unique_ptr<Session> prepared = std::move(work_.next);
    if (prepared->work_.lost) return ReportError(*prepared->work_.lost);
    if (prepared->work_.read) return LoadInBackground(std::move(*prepared->work_.read));
    const bool replayed = prepared->script_.saved && !prepared->continued_;
    if (!replayed || prepared->RestoreSavedPosition()) return ReplaceWith(std::move(*prepared));
    const raft::sim::ScriptProblem problem = *prepared->problem_;
    LoadedScript& script = prepared->script_;
    const raft::LocalizedText sentence = raft::FormatText(
        _("{source}: {sentence}"), {{"source", script.source}, {"sentence", problem.sentence}});
    OfferValidPrefix(TruncateBeforeLine(std::move(script), problem.line, sentence));
    files_.damaged->session_id = prepared->id();
}

}  // namespace app
