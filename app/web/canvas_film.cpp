// Video recording in the web build: the browser records the canvas as WebM.

#include <emscripten.h>

#include <string>

#include "app/session.h"
#include "app/session_file.h"
#include "app/window_film.h"

namespace app {

namespace {

// `BeginFilm` returns false if the browser cannot record.
EM_JS(bool, BeginFilm, (), { return Module.page.beginFilm(); });
EM_JS(void, EndFilm, (const char* name), { Module.page.endFilm(UTF8ToString(name)); });

}  // namespace

void WindowFilm::Press(Session& session, const render::ToggleFilm& /*looks*/) {
    using render::Tone;
    if (from_) {
        from_.reset();
        std::string path = FreePath(session.script().title.english(), "");
        path.replace(path.rfind('.'), std::string::npos, ".webm");
        EndFilm(path.c_str());
        return session.Notify({raft::Fill(_("saved as {path}"), {{"path", path}}), Tone::kGood});
    }
    const raft::sim::Micros now = session.history().now();
    if (!BeginFilm()) {
        return session.Notify(
            {_("this browser records no films; the program itself does"), Tone::kBad});
    }
    from_ = now;
    session.Notify(
        {raft::Fill(_("recording from {time} on; F12 ends it"), {{"time", render::TimeText(now)}}),
         Tone::kPlain});
}

void WindowFilm::Follow(Session& /*session*/) {}

}  // namespace app
