// Video recording in the web build: the browser records the canvas as WebM.

#include <emscripten.h>

#include <string>

#include "app/export/window_recorder.h"
#include "app/session/session.h"
#include "app/session/session_file.h"

namespace app {

namespace {

// `BeginCanvasRecording` returns false if the browser cannot record.
EM_JS(bool, BeginCanvasRecording, (), { return Module.page.beginRecording(); });
EM_JS(void, EndCanvasRecording, (const char* name),
      { Module.page.endRecording(UTF8ToString(name)); });

}  // namespace

void WindowRecorder::Press(Session& session, const render::ToggleVideoRecording& /*looks*/) {
    using raft::sim::Tone;
    if (from_) {
        from_.reset();
        std::string path = UnusedPath(session.script().title.english(), "");
        path.replace(path.rfind('.'), std::string::npos, ".webm");
        EndCanvasRecording(path.c_str());
        return session.Notify(
            {raft::FormatText(_("saved as {path}"), {{"path", path}}), Tone::kGood});
    }
    const raft::sim::Micros now = session.history().now();
    if (!BeginCanvasRecording()) {
        return session.Notify(
            {_("this browser records no films; the program itself does"), Tone::kBad});
    }
    from_ = now;
    session.Notify({raft::FormatText(_("recording from {time} on; F12 ends it"),
                                     {{"time", raft::sim::TimeText(now)}}),
                    Tone::kPlain});
}

void WindowRecorder::Follow(Session& /*session*/) {}

}  // namespace app
