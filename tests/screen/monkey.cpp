// Monkey testing: random mouse and keyboard input to the application without its window.
//
// Usage: monkey [read] [INPUTS [SEED]]
//
// No input may crash, freeze, slow down or bloat the program, or leave the user stuck: each round
// ends with Escape, Restart and a command that the run must record. With `read`, the monkey
// takes lessons and quits midway; no answer may be lost or added, and the lesson must remain
// completable.
//
// Each run is a separate process, so crashes are reported like other failures. A failing input
// sequence is shrunk and printed, and the exit status is 1. A digest of each run's frames is
// printed for comparing builds.
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "app/core/runs/run_text.h"
#include "app/core/scripts/scenarios.h"
#include "app/core/workspace/learning.h"
#include "app/core/workspace/open_script.h"
#include "app/core/workspace/start.h"
#include "imgui_internal.h"
#include "raft/base/random.h"
#include "raft/course/practice/practice.h"
#include "raft/sim/script/command_table.h"
#include "raft/sim/script/script.h"
#include "render/actions/actions.h"
#include "tests/screen/digest.h"
#include "tests/screen/input_driver.h"

namespace app {

namespace {

using raft::sim::Micros;

constexpr int kRounds = 4;          // Per run.
constexpr int kInputsOfRound = 60;  // Then Escape, Restart and a command.
constexpr rlim_t kSecondsMax = 60;  // CPU seconds per run, after which it counts as frozen.
constexpr long kMegabytesMax = 1000;
constexpr int kInputsOfReader = 120;

enum class Kind {
    kOpen,
    kSize,
    kClick,
    kDrag,
    kTurn,
    kPress,
    kType,
    kRest,
    kTell,  // A lesson runner request, identified by `number`; a higher number is `Return`.
    kDo,    // A command, as from the palette.
    kGoOn,  // Closes the program and starts it again.
    kToTheEnd
};

struct Input {
    Kind kind{};
    std::array<float, 4> position{};  // The position and, for a drag, the destination.
    int number = 0;                   // A button, a key.
    ImGuiKey modifier = ImGuiKey_None;
    std::string text{};
    int frames = 0;   // The number of frames that follow.
    Micros each = 0;  // The duration of each frame.
};
using Inputs = std::vector<Input>;

// ---- Generating inputs ----

class Draw {
  public:
    explicit Draw(std::uint64_t seed) : rng_(seed) {}

    int In(int low, int high) { return static_cast<int>(rng_.In(low, high)); }
    template <class List>
    const auto& OneOf(const List& list) {
        return list[static_cast<std::size_t>(In(0, static_cast<int>(std::size(list)) - 1))];
    }

  private:
    raft::Rng rng_;
};

// Returns text to type: usually a command, sometimes an incomplete or invalid one.
std::string Words(Draw& draw) {
    const char* const odd[] = {"中文 ", "\"", "#", "put \"a b\" ''", "x", "S9", "1e99", "-1", "{"};
    if (draw.In(0, 9) == 0) return draw.OneOf(odd);
    if (draw.In(0, 30) == 0) return std::string(600, 'w');
    if (draw.In(0, 2) > 0) return draw.OneOf(raft::sim::CommandSpecs()).example;
    std::string line;
    for (int words = draw.In(1, 8); words > 0; --words) {
        const auto next = raft::sim::Complete(line);
        if (next.empty()) break;
        line = draw.OneOf(next);
    }
    return line;
}

// Returns the chord's key if it is a letter, a digit or a function key, otherwise ImGuiKey_None.
ImGuiKey KeyOf(const views::KeyChord& chord) {
    const int key = chord.keys & ~ImGuiMod_Mask_;
    const bool any =
        (key >= ImGuiKey_0 && key <= ImGuiKey_Z) || (key >= ImGuiKey_F1 && key <= ImGuiKey_F12);
    return any ? static_cast<ImGuiKey>(key) : ImGuiKey_None;
}

Input AnyKey(Draw& draw) {
    const ImGuiKey others[] = {
        ImGuiKey_Enter, ImGuiKey_Escape,   ImGuiKey_Tab,       ImGuiKey_Space,
        ImGuiKey_Home,  ImGuiKey_End,      ImGuiKey_Delete,    ImGuiKey_Backspace,
        ImGuiKey_Comma, ImGuiKey_UpArrow,  ImGuiKey_DownArrow, ImGuiKey_LeftArrow,
        ImGuiKey_Equal, ImGuiKey_PageDown, ImGuiKey_Minus,     ImGuiKey_RightArrow};
    const ImGuiKey modifiers[] = {ImGuiKey_LeftCtrl, ImGuiKey_LeftShift, ImGuiKey_LeftAlt};
    Input input{.kind = Kind::kPress};
    const views::ActionSpec* action = &draw.OneOf(views::Actions());
    while (action->chords.empty()) action = &draw.OneOf(views::Actions());
    const views::KeyChord& chord = action->chords.front();
    input.number = KeyOf(chord);
    if ((chord.keys & ImGuiMod_Ctrl) != 0) input.modifier = ImGuiKey_LeftCtrl;
    if ((chord.keys & ImGuiMod_Shift) != 0) input.modifier = ImGuiKey_LeftShift;
    if ((chord.keys & ImGuiMod_Alt) != 0) input.modifier = ImGuiKey_LeftAlt;
    if (input.number != ImGuiKey_None && draw.In(0, 3) > 0) return input;
    input.number = draw.OneOf(others);
    input.modifier = draw.In(0, 3) == 0 ? draw.OneOf(modifiers) : ImGuiKey_None;
    return input;
}

Input Any(Draw& draw) {
    Input input;
    const int what = draw.In(0, 99);
    for (float& share : input.position) share = static_cast<float>(draw.In(0, 1000)) / 1000;
    if (what < 2) {
        input.kind = Kind::kSize;
    } else if (what < 35) {
        input.kind = Kind::kClick;
        input.number = draw.In(0, 3) == 0 ? 1 : 0;
    } else if (what < 45) {
        input.kind = Kind::kDrag;
    } else if (what < 50) {
        input.kind = Kind::kTurn;
        input.number = draw.In(-5, 5);
    } else if (what < 68) {
        input = AnyKey(draw);
    } else if (what < 80) {
        // Most actions have no key, so run them through the palette.
        input.kind = Kind::kType;
        input.text = std::string("/") + draw.OneOf(views::Actions()).title.english() + "\n";
    } else {
        const char* const signs[] = {"+", "-", "?", "/"};
        input.kind = Kind::kType;
        input.text = draw.In(0, 2) == 0 ? draw.OneOf(signs) : Words(draw);
        if (draw.In(0, 1) > 0) input.text = "/" + input.text;
        if (draw.In(0, 4) > 0) input.text += "\n";
    }
    input.frames = draw.In(0, 3);
    input.each = draw.In(1, 100) * raft::sim::kMillisecond;
    return input;
}

Inputs AnyRun(std::uint64_t seed) {
    Draw draw(seed);
    const auto& scenarios = core::Scenarios();
    Inputs inputs{{.kind = Kind::kOpen, .text = draw.OneOf(scenarios).id}};
    for (int round = 0; round < kRounds; ++round) {
        for (int i = 0; i < kInputsOfRound; ++i) inputs.push_back(Any(draw));
        inputs.push_back({.kind = Kind::kRest});
    }
    return inputs;
}

// Returns a random scenario or exercise to open.
std::string AnyReading(Draw& draw) {
    std::vector<std::string> all;
    for (const raft::course::Scenario& one : core::Scenarios()) all.push_back(one.id);
    const std::string number = std::to_string(draw.In(1, 999));
    for (std::size_t i = 0; i < raft::course::kExerciseCount; ++i) {
        const auto exercise = static_cast<raft::course::Exercise>(i);
        all.push_back(std::string(raft::course::kPracticePrefix) + std::string(RowOf(exercise).id) +
                      ":" + number + ":" + std::to_string(draw.In(1, 3)));
    }
    return draw.OneOf(all);
}

Input AnyOfReader(Draw& draw) {
    using Navigation = views::PageRequest::Kind;
    Input input{.kind = Kind::kTell};
    const int what = draw.In(0, 99);
    for (float& share : input.position) share = static_cast<float>(draw.In(0, 1000)) / 1000;
    if (what < 35) {
        input.number = static_cast<int>(Navigation::kNext);
    } else if (what < 43) {
        input.number = static_cast<int>(Navigation::kBack);
    } else if (what < 49) {
        input.number = draw.In(static_cast<int>(Navigation::kHint),
                               static_cast<int>(Navigation::kBeginSideRun) + 2);
    } else if (what < 60) {
        input.kind = Kind::kPress;
        input.number = ImGuiKey_1 + draw.In(0, 4);
    } else if (what < 70) {
        input.kind = Kind::kClick;
        input.number = draw.In(0, 5) == 0 ? 1 : 0;
    } else if (what < 82) {
        input = AnyKey(draw);
    } else if (what < 93) {
        input.kind = Kind::kDo;
        input.text = draw.OneOf(raft::sim::CommandSpecs()).example;
    } else if (what < 97) {
        input.kind = Kind::kGoOn;
    } else if (what < 98) {
        input.kind = Kind::kSize;
    }
    input.frames = draw.In(0, 3);
    input.each = draw.In(1, 300) * raft::sim::kMillisecond;
    return input;
}

Inputs AnyLesson(std::uint64_t seed) {
    Draw draw(seed);
    Inputs inputs{{.kind = Kind::kOpen, .text = AnyReading(draw)}};
    for (int i = 0; i < kInputsOfReader; ++i) inputs.push_back(AnyOfReader(draw));
    inputs.push_back({.kind = Kind::kToTheEnd});
    return inputs;
}

void Tell(const Input& input) {
    const auto& at = input.position;
    const char* const kinds[] = {
        "open", "size", "click",           "drag",      "turn", "press", "type", "rest",
        "tell", "do",   "close and go on", "to the end"};
    std::printf("  %s", kinds[static_cast<int>(input.kind)]);
    if (input.kind == Kind::kPress) {
        if (input.modifier != ImGuiKey_None) std::printf(" %s", ImGui::GetKeyName(input.modifier));
        std::printf(" %s", ImGui::GetKeyName(static_cast<ImGuiKey>(input.number)));
    } else if (!input.text.empty()) {
        std::printf(" %s", raft::sim::Quote(input.text).c_str());
    } else if (input.kind != Kind::kRest) {
        std::printf(" %d at %.3f %.3f to %.3f %.3f", input.number, at[0], at[1], at[2], at[3]);
    }
    std::printf("; %d pictures of %d ms\n", input.frames, static_cast<int>(input.each / 1000));
}

// ---- Running inputs ----

// Lives in memory that is shared with the child process.
struct Report {
    std::size_t input = 0;  // The one that is being tried.
    Digest seen{};          // A digest of the frame after each input.
    std::array<char, 400> problem{};
};

class Trial {
  public:
    // If `reads` is set, the narration pauses at each text, as in the window.
    Trial(Report& report, bool reads) : report_(report), reads_(reads) {
        if (reads) workspace_.Narrate();
        // Treat ImGui's recoverable errors as failures.
        ImGui::GetIO().ConfigErrorRecoveryEnableAssert = false;
        ImGui::GetCurrentContext()->ErrorCallbackUserData = this;
        ImGui::GetCurrentContext()->ErrorCallback = [](ImGuiContext*, void* trial,
                                                       const char* text) {
            static_cast<Trial*>(trial)->Fail(text);
        };
    }

    void Do(const Input& input);

  private:
    void Fail(const std::string& problem) {
        std::strncpy(report_.problem.data(), problem.c_str(), report_.problem.size() - 1);
        _exit(1);
    }
    void DrawFrames(int count, Micros each = raft::sim::kSecond / 60) {
        for (int i = 0; i < count; ++i) driver_.DrawFrame(each);
        if (workspace_.quit_requested()) OpenAgain();
    }
    void OpenAgain();
    void GoOnAfterClosing();
    void ReadToEnd();
    void Rest();
    // Describes what still blocks the user from the cluster, or returns "".
    [[nodiscard]] std::string InTheWay() const;

    Report& report_;
    bool reads_;
    core::Workspace workspace_{core::LoadScript(core::kDefaultScenario).value()};
    views::UiState ui_{};
    InputDriver driver_{workspace_, ui_};
};

void Trial::Do(const Input& input) {
    const ImVec2 size = ImGui::GetIO().DisplaySize;
    const render::Vec2 from{size.x * input.position[0], size.y * input.position[1]};
    const render::Vec2 to{size.x * input.position[2], size.y * input.position[3]};
    switch (input.kind) {
        case Kind::kOpen:
            workspace_.Apply(views::OpenScenario{input.text});
            break;
        case Kind::kSize:
            // From the smallest window to a large screen.
            ImGui::GetIO().DisplaySize = {640 + 1920 * input.position[0],
                                          400 + 1080 * input.position[1]};
            break;
        case Kind::kClick:
            driver_.Click(from, input.number);
            break;
        case Kind::kDrag:
            driver_.MoveTo(from);
            driver_.Button(0, true);
            driver_.MoveTo(render::Lerp(from, to, 0.5F));
            DrawFrames(input.frames, input.each);
            driver_.MoveTo(to);
            driver_.Button(0, false);
            break;
        case Kind::kTurn:
            driver_.MoveTo(from);
            driver_.Scroll(static_cast<float>(input.number));
            break;
        case Kind::kPress:
            if (input.modifier != ImGuiKey_None) {
                driver_.PressWith(input.modifier, static_cast<ImGuiKey>(input.number));
            } else {
                driver_.Press(static_cast<ImGuiKey>(input.number));
            }
            break;
        case Kind::kType:
            driver_.Type(input.text);
            break;
        case Kind::kRest:
            Rest();
            break;
        case Kind::kTell:
            if (input.number > static_cast<int>(views::PageRequest::Kind::kBeginSideRun)) {
                workspace_.Apply(views::Return{});
                break;
            }
            workspace_.Apply(
                views::PageRequest{static_cast<views::PageRequest::Kind>(input.number)});
            break;
        case Kind::kDo:
            workspace_.Apply(views::RunCommandText{input.text});
            break;
        case Kind::kGoOn:
            GoOnAfterClosing();
            break;
        case Kind::kToTheEnd:
            ReadToEnd();
            break;
    }
    DrawFrames(input.frames, input.each);
}

// As at the next start of the program.
void Trial::OpenAgain() {
    if (reads_ && !HasAutosave(workspace_.open_script())) {
        NoteResumePoint(workspace_, ui_);
        ui_.settings.show_start_page_at_launch = false;
        workspace_ = std::move(core::StartWorkspace({}, ui_, "").value());
        return;
    }
    auto kept = core::OpenAutosave(
        {.text = "\n" + SavedRunText(workspace_.run(), core::SavedPosition::kCursor)}, "run");
    auto* const script = std::get_if<core::LoadedScript>(&kept);
    if (script == nullptr) return Fail("the run cannot be opened again");
    workspace_ = core::Workspace(std::move(*script));
    if (reads_) workspace_.NarrateLaterScripts();
    if (const auto& problem = workspace_.run().document().script_problem())
        Fail("the run cannot be played again: " + problem->message.english());
}

void Trial::GoOnAfterClosing() {
    DrawFrames(6);  // Let pending input take effect first.
    if (workspace_.pending_jobs() != nullptr) return;
    const core::Run& run = *workspace_.open_script().run;
    const bool is_lesson = RecordsAnswers(run.script().kind);
    const std::size_t page = HasAutosave(workspace_.open_script()) ? 0
                             : is_lesson ? core::PlaceIn(run.script(), ui_.progress).page
                                         : run.narration().page;
    const std::vector<raft::course::SavedAnswer> answers = run.lesson().lesson_runner().answers();
    OpenAgain();
    while (workspace_.pending_jobs() != nullptr) DrawFrames(1);
    if (workspace_.load_failure()) Fail("damaged: " + workspace_.load_failure()->error.english());
    if (!reads_ || page < 2) return;
    const core::Run& reopened = *workspace_.open_script().run;  // A scene may be on top of it.
    if (const std::size_t again = reopened.narration().page; again != page)
        Fail("page " + std::to_string(page) + " became " + std::to_string(again));
    const auto& resumed = reopened.lesson().lesson_runner().answers();
    if (is_lesson && !std::ranges::is_permutation(answers, resumed))
        Fail("a solution or a chosen rule is lost");
}

void Trial::ReadToEnd() {
    using State = raft::course::Narration::State;
    constexpr int kEscapes = 12;
    for (int i = 0; i < kEscapes && !InTheWay().empty(); ++i) {
        driver_.Press(ImGuiKey_Escape);
        DrawFrames(6);
    }
    // In a side run, which a scene can have too, Continue steps the cluster and never ends.
    if (workspace_.run().narration().in_side_run) workspace_.Apply(views::Return{});
    constexpr int kTextsMost = 400;
    for (int i = 0; workspace_.saved_run().narration().page_count > 0; ++i) {
        const State state = workspace_.saved_run().narration().state;
        if (state == State::kEnded || state == State::kInactive) break;
        if (i == kTextsMost) Fail("the lesson has no end");
        workspace_.Apply(views::PageRequest{});
        DrawFrames(1, raft::sim::kSecond / 2);
    }
    if (workspace_.saved_run().document().script_problem())
        Fail(workspace_.saved_run().document().script_problem()->message.english());
}

std::string Trial::InTheWay() const {
    const std::pair<bool, const char*> all[] = {
        {!ui_.dialogs.empty(), "a dialog"},
        {workspace_.place().screen != views::Screen::kRun, "a page"},
        {workspace_.place().in_present_mode, "present mode"},
        {ui_.is_screen_blank, "the blank screen"},
        {ui_.pointer_zoom > 1, "the zoom"},
        {ui_.picture.menu_target.kind != raft::course::TargetKind::kNone, "a menu"},
        {workspace_.load_failure().has_value(), "the offer for a damaged file"},
        {workspace_.pending_jobs() != nullptr, "a run that is being opened"},
        {ImGui::GetIO().WantTextInput, "a text field"}};
    std::string names;
    for (const auto& [there, name] : all) {
        if (there) names += (names.empty() ? "" : ", ") + std::string(name);
    }
    return names;
}

void Trial::Rest() {
    constexpr int kEscapes = 12;
    DrawFrames(6);
    for (int i = 0; i < kEscapes && !InTheWay().empty(); ++i) {
        driver_.Press(ImGuiKey_Escape);
        DrawFrames(6);
    }
    if (const std::string left = InTheWay(); !left.empty()) Fail("Escape leaves there " + left);
    // The search can open a lesson, which refuses commands outside its tasks.
    if (HasLessonLayout(workspace_.saved_run().narration().kind)) {
        workspace_.Apply(views::OpenScenario{std::string(core::kDefaultScenario)});
        DrawFrames(6);
    }
    driver_.PressWith(ImGuiKey_LeftCtrl, ImGuiKey_R);
    DrawFrames(6);
    // Not "/", because the random input may have turned single-key shortcuts off.
    driver_.PressWith(ImGuiKey_LeftCtrl, ImGuiKey_K);
    DrawFrames(6);
    const std::clock_t before = std::clock();
    driver_.Type("put monkey 1\n");
    constexpr int kPictures = 20;
    DrawFrames(kPictures);
    const double each = static_cast<double>(std::clock() - before) / CLOCKS_PER_SEC / kPictures;
    if (SavedRunText(workspace_.run()).find("put monkey 1") == std::string::npos) {
        Fail("a command after Restart is not kept");
    }
    if (each > 0.1) Fail("a picture takes " + std::to_string(each) + " s");
    rusage used{};
    getrusage(RUSAGE_SELF, &used);
    if (used.ru_maxrss > kMegabytesMax * 1024) {
        Fail("it takes " + std::to_string(used.ru_maxrss / 1024) + " MB");
    }
}

// Runs the inputs in a child process. Returns the failure, or "".
std::string Try(bool reads, const Inputs& inputs, Report& report) {
    report = {};
    std::fflush(stdout);
    const pid_t child = fork();
    if (child == 0) {
        const rlimit limit{kSecondsMax, kSecondsMax};
        setrlimit(RLIMIT_CPU, &limit);
        Trial trial(report, reads);
        for (const Input& input : inputs) {
            trial.Do(input);
            const std::uint64_t picture = DigestOfFrame();
            report.seen.Add(&picture, sizeof picture);
            report.input += 1;
        }
        _exit(0);
    }
    int status = 0;
    if (child < 0 || waitpid(child, &status, 0) != child) return "cannot start a process";
    if (WIFSIGNALED(status) && (WTERMSIG(status) == SIGXCPU || WTERMSIG(status) == SIGKILL)) {
        return "frozen";
    }
    if (WIFSIGNALED(status)) return std::string("ended by ") + strsignal(WTERMSIG(status));
    if (WEXITSTATUS(status) == 0) return "";
    const std::string problem = report.problem.data();
    return problem.empty() ? "ended with code " + std::to_string(WEXITSTATUS(status)) : problem;
}

// Removes inputs that are not needed for the same failure, within a budget of attempts.
Inputs Shrink(bool reads, Inputs inputs, const std::string& problem, Report& report) {
    inputs.resize(std::min(inputs.size(), report.input + 1));
    int attempts = 150;
    for (std::size_t piece = inputs.size() / 2; piece > 0; piece /= 2) {
        for (std::size_t at = 0; at < inputs.size() && attempts > 0;) {
            Inputs fewer = inputs;
            const auto first = fewer.begin() + static_cast<std::ptrdiff_t>(at);
            fewer.erase(first,
                        first + static_cast<std::ptrdiff_t>(std::min(piece, fewer.size() - at)));
            attempts -= 1;
            if (Try(reads, fewer, report) == problem) {
                inputs = std::move(fewer);
            } else {
                at += piece;
            }
        }
    }
    return inputs;
}

int Run(bool reads, long inputs, std::uint64_t seed) {
    void* shared =
        mmap(nullptr, sizeof(Report), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    if (shared == MAP_FAILED) return 2;
    auto& report = *new (shared) Report;
    int failures = 0;
    for (; inputs > 0; inputs -= reads ? kInputsOfReader : kRounds * kInputsOfRound, ++seed) {
        const Inputs run = reads ? AnyLesson(seed) : AnyRun(seed);
        const std::string problem = Try(reads, run, report);
        std::printf("seed %llu: %zu inputs, %016llx\n", static_cast<unsigned long long>(seed),
                    run.size(), static_cast<unsigned long long>(report.seen.value()));
        if (problem.empty()) continue;
        failures += 1;
        std::printf("seed %llu, input %zu: %s\n", static_cast<unsigned long long>(seed),
                    report.input, problem.c_str());
        for (const Input& input : Shrink(reads, run, problem, report)) Tell(input);
    }
    return failures == 0 ? 0 : 1;
}

}  // namespace

}  // namespace app

int main(int argc, char** argv) {
    const bool reads = argc > 1 && std::string_view(argv[1]) == "read";
    if (reads) argc -= 1, argv += 1;
    const long inputs = argc > 1 ? std::atol(argv[1]) : 240;
    const std::uint64_t seed = argc > 2 ? std::strtoull(argv[2], nullptr, 10) : 1;
    return app::Run(reads, inputs, seed);
}
