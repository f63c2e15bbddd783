// Desktop video recording: saves the run as a script and spawns `raftarium render` on it.

#include "app/export/window_recorder.h"

#include <algorithm>
#include <vector>

#include "app/os/files.h"
#include "app/os/subprocess.h"
#include "app/session/session.h"
#include "app/session/session_file.h"
#include "render/views/views.h"

namespace app::exports {

void WindowRecorder::Press(session::Session& session,
                           const views::ToggleVideoRecording& appearance) {
    using raft::sim::Tone;
    const raft::sim::Micros now = session.history().now();
    if (writes())
        return session.Notify({_("The previous video is still being written."), Tone::kPlain});
    // A lesson is recorded by page range, because its clock may pause or restart.
    const raft::course::Narration narration = session.narration();
    const std::string& lesson = session.script().homework.lesson;
    const bool told =
        !lesson.empty() && narration.state != raft::course::Narration::State::kNothing;
    const bool ends = narration.state == raft::course::Narration::State::kEnds;
    const std::size_t page = told ? narration.page + (ends ? 1 : 0) : 0;
    const bool same = from_ && session_id_ == session.document().id() && told == (page_ > 0);
    if (!same || (told ? page < page_ : now <= *from_)) {
        // Start recording; also after a rewind or a change of session.
        from_ = now;
        page_ = std::min(page, narration.pages);
        session_id_ = session.document().id();
        return session.Notify(
            {raft::FormatText(
                 told ? _("Recording the lesson from this step. To stop, choose the same command "
                          "again.")
                      : _("Recording from {time}. To stop, choose the same command again."),
                 {{"time", raft::sim::TimeText(now)}}),
             Tone::kPlain});
    }
    const std::string title = session.script().title.english();
    path_ = session::UnusedPath(title, session::ExportFolder(), ".gif");
    // The script stays next to the video, so that it can be rendered again with other options.
    const std::string script = session::UnusedPath(title, session::ExportFolder(), ".raft");
    const auto written = WriteFileAtomically(
        script, told ? lesson
                     : session::ReplayScriptText(session.history(), session.history().cursor(),
                                                 title, session.document().runner()));
    if (!written.ok()) return session.Notify({written.error(), Tone::kBad});
    std::vector<std::string> words{ExecutablePath(),
                                   "render",
                                   script,
                                   "--out=" + path_,
                                   "--size=1280x720",
                                   "--theme=" + std::string(render::NameOf(appearance.theme)),
                                   "--lang=" + std::string(raft::CodeOf(appearance.language))};
    if (told) {
        words.push_back("--page=" + std::to_string(page_) + ".." + std::to_string(page));
    } else {
        words.insert(
            words.end(),
            {"--from=" + std::to_string(*from_) + "us", "--to=" + std::to_string(now) + "us",
             "--speed=" + std::to_string(raft::sim::ToDouble(session.speed())), "--alone",
             "--stage=" + std::string(views::RowOf(appearance.stage).id)});
    }
    from_.reset();
    // Its standard output is meant for command-line users.
    renderer_ = std::make_shared<Subprocess>(
        Subprocess::Options{.arguments = words, .errors = Subprocess::kOwnErrors});
    if (renderer_->start_error()) {
        renderer_.reset();
        return session.Notify({_("The video could not be created."), Tone::kBad});
    }
    session.Notify({raft::FormatText(_("Writing {path}…"), {{"path", raft::LocalizedText(path_)}}),
                    Tone::kPlain});
}

bool WindowRecorder::Follow(session::Session& session) {
    if (!writes()) return false;
    renderer_->Poll(/*wait=*/false);
    const auto exit = renderer_->exit();
    if (!exit) return true;
    renderer_.reset();
    if (!exit->ok()) {
        session.Notify({_("The video could not be created."), raft::sim::Tone::kBad});
        return false;
    }
    session.Notify(
        {raft::FormatText(_("Saved as {path}. The script next to it reproduces the video."),
                          {{"path", raft::LocalizedText(path_)}}),
         raft::sim::Tone::kGood});
    return false;
}

}  // namespace app::exports
