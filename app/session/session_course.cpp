// The teaching part of a `Session`: narration, scenes, homework and games.

#include <sys/random.h>
#include <unistd.h>
#include <algorithm>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "app/session/session.h"
#include "raft/sim/script/lesson_commands.h"

namespace app {

using raft::sim::Command;

namespace {

// Returns a random nonzero id for a piece of homework.
std::uint64_t RandomHomeworkId() {
    std::uint64_t number = 0;
    // If `getentropy` fails, the id is 1 and no longer unique.
    while (number == 0 && getentropy(&number, sizeof(number)) == 0) continue;
    return number == 0 ? 1 : number;
}

}  // namespace

void Session::Narrate() {
    host_.narrates = true;
    // Do not restart while a saved session, a pending load or a damaged file is involved.
    if (!script_.saved && !work_.next && !files_.damaged) {
        const std::size_t same = id_;
        Begin(LoadedScript(script_));
        id_ = same;
        RunInitialSlices();
    }
    if (narrator_.on()) playback_.Pause();
}

void Session::WithNarrator(const std::function<void()>& doing) {
    const bool moved = narrator_.playing();
    doing();
    // The narrator's look-ahead and rewind must not count as a seek.
    if (!moved && narrator_.playing()) feed_.IgnoreJumps(history_);
    if (narrator_.TakeClusterChanged()) {
        undo_stack_.Clear();  // Its steps refer to the previous cluster.
        feed_.Clear();
        feed_.Rebuild(history_, notice_);
    }
    if (runner_.problem()) OnStop(raft::sim::ScriptRunner::Stop::kProblem);
    Sync();
    if (narrator_.ended() && script_.lesson.empty() && !is_scene_)
        narrator_ = raft::sim::Narrator();
    if (auto scene = narrator_.TakeScene()) PlayScene(std::move(*scene));
}

void Session::PlayScene(raft::sim::Script scene) {
    LoadedScript script = script_;
    script.homework = {};
    script.script = std::move(scene);
    // Keep the visible screen parts until the scene changes them.
    if (const auto parts = narrator_.Present().parts) {
        const Command show = raft::sim::Show{*parts};
        script.script.lines.insert(script.script.lines.begin(), {0, raft::sim::Print(show), show});
    }
    BeginScene(std::move(script), std::make_shared<raft::sim::Cluster>(history_.cluster()));
    scene_->answers_ = narrator_.judged();
    scene_->judges_last_ = narrator_.Present().build.has_value();
}

void Session::BeginScene(LoadedScript script, std::shared_ptr<const raft::sim::Cluster> from) {
    scene_.reset(new Session);
    scene_->is_scene_ = scene_->host_.narrates = true;
    scene_->limits_ = limits_;
    scene_->from_ = std::move(from);
    scene_->Begin(std::move(script));
}

void Session::OpenFailingRun() {
    if (!check_->runs().yours) {
        const std::string text = check_->script();
        check_.reset();
        return Open(OpenScriptText("found.raft", text));
    }
    auto found = LoadScriptText("found.raft", check_->script());
    RAFT_CHECK(found.ok());
    BeginScene(std::move(found.value()), nullptr);
    // Show the failure; the user can rewind from there.
    scene_->FinishScript();
}

void Session::Follow(const render::NarratorRequest& tell) {
    using Wish = render::NarratorRequest::Wish;
    if (scene_) {
        Session& scene = *scene_;
        if (tell.wish == Wish::kAgain && !scene.scene_) {
            return scene.Begin(LoadedScript(scene.script_));
        }
        const bool over =
            scene.narrator_.ended() || !scene.narrator_.on() || tell.wish == Wish::kLeave;
        if (!over || scene.scene_) scene.Follow(tell);
        // Close the scene after its last page.
        if (over || (tell.wish == Wish::kOn && scene.narrator_.ended())) scene_.reset();
        return;
    }
    WithNarrator([&] {
        switch (tell.wish) {
            case Wish::kOn:
                return narrator_.GoOn(run());
            case Wish::kBack:
                return narrator_.GoBack(run());
            case Wish::kHint:
                return narrator_.ShowHint();
            case Wish::kShow:
                return narrator_.ShowSolution(run());
            case Wish::kAgain:
                return narrator_.TryAgain(run());
            case Wish::kFreely:
                return narrator_.SetSandbox(run(), true);
            case Wish::kReturn:
                return narrator_.SetSandbox(run(), false);
            case Wish::kLeave:
                return;
        }
    });
    if (tell.wish == Wish::kFreely || tell.wish == Wish::kAgain) playback_.Pause();
}

std::size_t Session::GoToPage(std::size_t page) {
    Narrate();
    std::size_t texts = 0;  // A scenario forgets its page count when it ends.
    work_.jobs.push_back([page, &texts](Session& session) {
        texts = std::max(texts, session.narration().pages);
        return session.ReadOn(page);
    });
    FinishWork();
    return std::max(texts, narration().pages);
}

bool Session::ReadOn(std::size_t page) {
    using State = render::Narration::State;
    const render::Narration now = narration();
    if (now.state == State::kEnds || now.state == State::kNothing) return true;
    const bool there = now.page >= page && now.state != State::kMoves;
    if (!there) {
        work_.jobs.push_front([](Session& session) {
            session.Follow(render::NarratorRequest{});
            return true;
        });
    }
    if (now.state == State::kTask) PrependCommands(narrator_.SavedSolution());
    return there;
}

void Session::PrependCommands(const std::vector<std::string>& lines) {
    for (auto line = lines.rbegin(); line != lines.rend(); ++line) {
        work_.jobs.push_front([text = *line](Session& session) {
            session.RunText(text);
            return true;
        });
    }
}

void Session::ResumeLesson() {
    if (script_.lesson.empty()) {
        const std::size_t page = std::exchange(script_.homework.page, 0);
        if (page > 1) work_.jobs.push_back([page](Session& s) { return s.ReadOn(page); });
        return;
    }
    Homework work = std::exchange(script_.homework, {.lesson = script_.homework.lesson});
    script_.homework.number = work.number == 0 ? RandomHomeworkId() : work.number;
    if (work.page < 2 && work.here.empty()) return;
    work_.jobs.push_back([known = std::move(work.answered)](Session& session) {
        session.narrator_.SetAnswered(known);
        session.narrator_.SetRunning(false);
        session.undo_stack_.Clear();
        session.notice_ = {};
        session.continued_ = !session.narrator_.ended();
        return true;
    });
    PrependCommands(work.here);
    work_.jobs.push_front([page = work.page](Session& session) { return session.ReadOn(page); });
}

Homework Session::homework() const {
    if (script_.saved) return script_.saved->homework;
    Homework work = script_.homework;
    // A user who has only read a scenario resumes at the same page.
    const bool reads = script_.lesson.empty() && narrator_.on() && !modified_;
    if (reads && undo_stack_.undo_text().empty()) work.page = narrator_.Present().page;
    if (work.number == 0 || !host_.narrates) return work;
    const render::Narration told = narrator_.Present();
    work.page = told.page + (narrator_.ended() ? 1 : 0);
    work.in_sandbox = told.in_sandbox;
    work.answered = narrator_.answered();
    work.here = narrator_.TaskCommandsSoFar(history_);
    return work;
}

bool Session::ReloadScript(LoadedScript script) {
    const auto& known = answered();
    const bool worked = modified_ || std::any_of(known.begin(), known.end(), [](const auto& one) {
                            return one.right || one.choice.has_value();
                        });
    if (worked) {
        files_.renewed = std::move(script);
        return false;
    }
    LoadInBackground(std::move(script), narrator_.Present().page);
    return true;
}

bool Session::AnswerByClick(const render::Target& target) {
    bool answers = false;
    if (narrator_.on()) {
        WithNarrator([&] { answers = narrator_.AnswerByClick(run(), target); });
    }
    return answers;
}

render::Narration Session::narration() const {
    render::Narration narration = narrator_.Present();
    narration.lesson = script_.lesson;
    narration.learned = script_.learned;
    narration.next = script_.next;
    narration.scene = is_scene_;
    // Above an early step of a multi-step answer, "Wrong." would seem to refer to that step.
    const bool early = judges_last_ && narration.page < narration.pages;
    if (is_scene_ && !early && narration.judged.verdict == render::Narration::Verdict::kNone)
        narration.judged = answers_;
    narration.in_sandbox = narration.in_sandbox || (is_scene_ && !narrator_.on());
    if (script_.lesson.empty()) return narration;
    if (const auto proposal = narrator_.Proposal(cluster())) {
        narration.prompt = proposal->text;
        narration.experiment = proposal->command;
    }
    narration.given = !FindScenario(script_.source) && !script_.source.starts_with(kPracticePrefix);
    if (script_.source.starts_with(kPracticePrefix)) {
        narration.next_lesson = kPracticePrefix;
        return narration;
    }
    // Look it up by lesson number, since the file may have any name.
    narration.next_lesson = LessonAfter(Scenarios(), script_.lesson);
    return narration;
}

bool Session::InLesson() const {
    return narrator_.on() && !script_.lesson.empty();
}

bool Session::ApplyBackgroundIntent(const render::Intent& intent) {
    if (const auto* const named = std::get_if<render::GuessMissingRule>(&intent)) {
        game_.Name(named->bug, cluster());
        return true;
    }
    if (const auto* const without = std::get_if<render::ReplayWithoutRule>(&intent)) {
        playback_.Pause();
        const auto found = game_.Stopped(without->which);
        if (!found) return true;
        const LoadedScript scene{.title = script_.title,
                                 .lesson = std::string(kChallengeId),
                                 .script = raft::sim::SceneOf(*found)};
        BeginScene(scene, found->from);
        return true;
    }
    if (const auto* const found = std::get_if<render::WatchRun>(&intent)) {
        playback_.Pause();
        LoadedScript scene{.title = _("What the search found"),
                           .lesson = std::string(raft::sim::kFoundId)};
        for (const Command& command : found->commands)
            scene.script.lines.push_back({0, raft::sim::Print(command), command});
        BeginScene(std::move(scene),
                   found->from_here ? std::make_shared<raft::sim::Cluster>(cluster()) : nullptr);
        return true;
    }
    if (std::holds_alternative<render::CancelJob>(intent)) {
        CancelJob();
        return true;
    }
    if (std::holds_alternative<render::ChangeAnswer>(intent) && check_) {
        const auto blamed = check_->runs().blamed;
        check_.reset();
        if (!blamed.empty()) narrator_.AskAgain(run(), blamed.front());
        return true;
    }
    if (std::holds_alternative<render::OpenFailingRun>(intent) && check_) {
        OpenFailingRun();
        return true;
    }
    const auto* const wish = std::get_if<render::StartFuzzing>(&intent);
    if (wish == nullptr) return false;
    playback_.Pause();
    if (cluster().options().hidden_bug != 0) {
        ReportError(_("random runs would give away which rule is missing"));
        return true;
    }
    // With three servers, a wrong rule causes a violation soonest and the run is easy to follow.
    const auto servers = static_cast<std::uint32_t>(cluster().servers().size());
    check_.emplace(wish->yours ? 3 : servers, wish->yours.value_or(cluster().options().node.bugs),
                   wish->runs, wish->yours.has_value(), cluster().options().like);
    return true;
}

}  // namespace app
