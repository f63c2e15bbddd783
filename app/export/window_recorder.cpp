// Desktop video recording: turns the run into a script, and exports a GIF of that script.

#include "app/export/window_recorder.h"

#include <algorithm>
#include <memory>
#include <string>
#include <utility>

#include "app/export/video.h"
#include "app/os/files.h"
#include "app/session/session.h"
#include "app/session/session_file.h"
#include "render/views/views.h"

namespace app::exports {

namespace {

// An export in progress, with the session that it plays.
struct RecordingExport {
    std::string title{};
    std::string script{};
    std::string path{};
    std::unique_ptr<session::Session> session{};
    std::unique_ptr<VideoExport> job{};
};

Result<Done> StartRecordingExport(RecordingExport& recording, const VideoOptions& video,
                                  const views::ToggleVideoRecording& appearance) {
    constexpr PixelSize kSize{1280, 720};
    auto script = session::LoadScriptText(recording.title, recording.script);
    if (!script.ok()) return Error{script.error()};
    views::UiState ui;
    ui.theme = appearance.theme;
    ui.language = appearance.language;
    ui.class_names = script.value().class_names;
    ui.slide = {.alone = !video.narrated};
    if (!video.narrated) ui.stage_view = appearance.stage;
    ScaleForVideo(ui, kSize, script.value());
    recording.session = std::make_unique<session::Session>(std::move(script.value()));
    recording.path = session::UnusedPath(recording.title, session::ExportFolder(), ".gif");
    auto job = VideoExport::Start(*recording.session, ui, video, kSize, recording.path);
    if (!job.ok()) return Error{job.error()};
    recording.job = std::move(job.value());
    return Done{};
}

// Saves the script next to the video, so that it can be rendered again with other options. Returns
// the result of the whole export.
raft::sim::Notice FinishRecordingExport(const RecordingExport& recording) {
    using raft::sim::Tone;
    if (recording.job->error()) return {recording.job->error()->sentence, Tone::kBad, true};
    const auto written = WriteFileAtomically(
        session::UnusedPath(recording.title, session::ExportFolder(), ".raft"), recording.script);
    if (!written.ok()) return {written.error(), Tone::kBad, true};
    return {raft::FormatText(_("Saved as {path}. The script next to it reproduces the video."),
                             {{"path", raft::LocalizedText(recording.path)}}),
            Tone::kGood, true};
}

// Queues the export in `session`, whose job dialog shows the progress and a Cancel button.
void QueueRecordingExport(session::Session& session, std::shared_ptr<RecordingExport> recording) {
    // These two stay in place when a session is moved.
    session::JobQueue& jobs = session.jobs();
    session::Document& document = session.document();
    jobs.Append([&jobs, &document, recording = std::move(recording)] {
        if (!recording->job->Step()) {
            jobs.SetStatus(
                {.what = _("Exporting the video"), .detail = raft::LocalizedText(recording->path)},
                recording->job->progress());
            return false;
        }
        jobs.SetStatus({});
        document.SetNotice(FinishRecordingExport(*recording));
        return true;
    });
}

}  // namespace

void WindowRecorder::Press(session::Session& session,
                           const views::ToggleVideoRecording& appearance) {
    using raft::sim::Tone;
    const raft::sim::Micros now = session.history().now();
    // A lesson is recorded by page range, because its clock may pause or restart.
    const raft::course::Narration narration = session.narration();
    const std::string& lesson = session.script().homework.lesson;
    const bool narrated =
        !lesson.empty() && narration.state != raft::course::Narration::State::kNothing;
    const bool ends = narration.state == raft::course::Narration::State::kEnds;
    const std::size_t page = narrated ? narration.page + (ends ? 1 : 0) : 0;
    const bool same_recording =
        from_ && session_id_ == session.document().id() && narrated == (page_ > 0);
    if (!same_recording || (narrated ? page < page_ : now <= *from_)) {
        // Start recording; also after a rewind or a change of session.
        from_ = now;
        page_ = std::min(page, narration.pages);
        session_id_ = session.document().id();
        return session.Notify(
            {raft::FormatText(
                 narrated
                     ? _("Recording the lesson from this step. To stop, choose the same command "
                         "again.")
                     : _("Recording from {time}. To stop, choose the same command again."),
                 {{"time", raft::sim::TimeText(now)}}),
             Tone::kPlain});
    }
    const auto recording = std::make_shared<RecordingExport>();
    recording->title = session.script().title.english();
    VideoOptions video{.narrated = narrated, .fps = 20};
    if (narrated) {
        recording->script = lesson;
        video.pages = {page_, page};
    } else {
        recording->script =
            session::ReplayScriptText(session.history(), session.history().cursor(),
                                      recording->title, session.document().runner());
        video.from = {.offset = *from_};
        video.to = {.offset = now};
        if (!session.document().auto_speed()) video.speed = session.speed();
    }
    from_.reset();
    const auto started = StartRecordingExport(*recording, video, appearance);
    if (!started.ok()) return session.Notify({started.error(), Tone::kBad});
    QueueRecordingExport(session.front(), recording);
}

}  // namespace app::exports
