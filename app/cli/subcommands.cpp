// Subcommand dispatch, and the subcommands `run`, `drive`, `list`, `render`, `export` and `link`.

#include "app/cli/subcommands.h"

#include <algorithm>
#include <csignal>
#include <filesystem>
#include <iomanip>
#include <sstream>
#include <string>
#include <utility>
#include <vector>

#include "app/export/figure_files.h"
#include "app/export/offscreen.h"
#include "app/export/video.h"
#include "app/os/files.h"
#include "app/os/terminal.h"
#include "app/session/assets.h"
#include "app/session/drive.h"
#include "app/session/json.h"
#include "app/session/scenarios.h"
#include "app/session/session.h"
#include "app/session/session_file.h"
#include "raft/course/practice.h"
#include "raft/sim/history/script_runner.h"
#include "raft/sim/script/lesson_commands.h"
#include "raft/sim/script/script.h"
#include "raft/sim/script/why_not_command.h"
#include "raft/verify/fuzz/fix_search.h"
#include "render/views/panels/story.h"
#include "render/views/screen.h"
#include "render/views/translator.h"

namespace app {

namespace {

using raft::sim::Event;

// Loads the script, applying --seed. With --good-part, a damaged file is reported and its valid
// prefix is used.
template <class SomeOptions>
Result<LoadedScript> LoadFor(const SomeOptions& options) {
    OpenedScript opened = OpenScript(options.file);
    if (const auto* error = std::get_if<Error>(&opened)) return *error;
    if (const auto* damaged = std::get_if<DamagedScript>(&opened)) {
        if (!options.good_part) {
            return Error{
                raft::FormatText(_("{sentence} (--good-part plays what stands before that)"),
                                 {{"sentence", damaged->sentence}})};
        }
        ReportError(damaged->sentence, options.language);
        opened = LoadedScript(damaged->good);
    }
    auto& script = std::get<LoadedScript>(opened);
    if (options.seed) OverrideSeed(script.script, *options.seed);
    return std::move(script);
}

// ---- run ----

// "   412.6 ms  S3 became leader of term 4."
std::string StoryLine(const Event& event, const render::Translator& translator) {
    constexpr std::size_t kTimeWidth = 11;
    std::string time = render::TimeText(event.at);
    if (time.size() < kTimeWidth) time.insert(0, kTimeWidth - time.size(), ' ');
    return time + "  " + translator.Tell(event).text;
}

void PrintEvents(raft::sim::History& history, const RunOptions& options) {
    std::string text;
    for (const Event& event : history.cluster().events()) {
        if (options.json) {
            text += Line(EventJson(event)) + "\n";
        } else if (options.all || render::IsMajorEvent(event)) {
            text += StoryLine(event, render::Translator(options.language)) + "\n";
        }
    }
    history.ClearEvents();
    Print(text);
}

void PrintAbsence(raft::sim::History& history, const raft::sim::Goal& goal,
                  const RunOptions& options) {
    const auto absence = ExplainWhyNot(history.cluster(), goal, &history);
    raft::sim::FixSearch search(history.cluster(), goal, absence);
    search.Finish();
    Print("\n" + FormatWhyNotResult(absence, search, options.language) + "\n");
}

bool AsksWhyNot(const raft::sim::Script::Line& line) {
    return line.command.Is<raft::sim::AskWhyNot>();
}

// Prints a separator after the script has jumped to another time or branch.
void PrintArrival(const raft::sim::History& history, const RunOptions& options) {
    if (options.json) return;
    Print(render::Translator(options.language)
              .Say(_("--- back at {time}, on {branch}\n"),
                   {{"time", render::TimeText(history.now())},
                    {"branch", history.branches()[history.branch()].name}}));
}

}  // namespace

int RunScript(const RunOptions& options) {
    auto loaded = LoadFor(options);
    if (!loaded.ok()) return ReportError(loaded.error(), options.language);
    using Stop = raft::sim::ScriptRunner::Stop;
    raft::sim::History history;
    const raft::sim::Script& script = loaded.value().script;
    raft::sim::ScriptRunner runner(script);
    auto stop = Stop::kWaits;
    const bool asks = !options.json && std::ranges::any_of(script.lines, AsksWhyNot);
    while (FlushStdout() && stop != Stop::kFinished && stop != Stop::kProblem) {
        // Run in slices, so that a long run streams its output and buffers few events.
        stop = runner.RunSlice(history, asks);
        PrintEvents(history, options);
        if (stop == Stop::kArrives) PrintArrival(history, options);
        if (stop != Stop::kNarrated) continue;
        const auto& told = script.lines[runner.next_line(history) - 1].command;
        if (const auto* asked = told.As<raft::sim::AskWhyNot>())
            PrintAbsence(history, asked->goal, options);
    }
    auto problem = runner.TakeProblem();
    if (stop == Stop::kFinished) problem = raft::sim::CheckScenes(script);
    if (!problem) return 0;
    PrintError(options.file + ": " + render::Translator(options.language).Say(problem->sentence) +
               "\n");
    return 1;
}

// ---- drive ----

namespace {

// Reads one line, stopping just past the size limit. Returns false at the end of input.
bool ReadLine(std::string& line) {
    line.clear();
    int c = std::getchar();
    if (c == EOF) return false;
    for (; c != EOF && c != '\n' && line.size() <= kInputBytesMax; c = std::getchar()) {
        line += static_cast<char>(c);
    }
    return true;
}

}  // namespace

int RunDrive(const DriveOptions& /*options*/) {
    JsonDriver drive;
    for (std::string line; FlushStdout() && ReadLine(line);) {
        if (line.size() > kInputBytesMax) {
            return ReportError(
                raft::LocalizedText("drive takes one command a line, and this line does not end"),
                Language::kEnglish);
        }
        drive.PrintAnswer(line, Print);
    }
    return 0;
}

// ---- list ----

namespace {

std::string Joined(const std::vector<std::string>& words) {
    std::string text;
    for (const std::string& word : words) text += (text.empty() ? "" : " ") + word;
    return text;
}

std::string Table(const std::vector<Scenario>& scenarios, const render::Translator& translator) {
    std::vector<std::vector<std::string>> rows;
    for (const Scenario& scenario : scenarios) {
        rows.push_back({"  " + scenario.id, scenario.title.In(translator.language()),
                        Joined(scenario.covers)});
    }
    std::string exercises;
    for (std::size_t i = 0; i < raft::sim::kExercises; ++i) {
        exercises += (i == 0 ? "" : ", ") + std::string(kPracticePrefix) +
                     raft::sim::RowOf(static_cast<raft::sim::Exercise>(i)).id;
    }
    return FormatTable(rows) +
           translator.Say(_("\nOpen one with: raftarium {id}\nExercises without end: "
                            "{exercises}\nGames: {games}\n"),
                          {{"id", kDefaultScenario},
                           {"exercises", exercises},
                           {"games", std::string(render::kChallengeId) + ", " +
                                         std::string(render::kHiddenBugPrefix) + "today"}});
}

}  // namespace

int RunList(const ListOptions& options) {
    const std::vector<Scenario>& scenarios = Scenarios();
    if (options.json) {
        Json array = Json::array();
        for (const Scenario& scenario : scenarios) {
            Json row{{"id", scenario.id},
                     {"kind", scenario.lesson.empty() ? "scenario" : "lesson"}};
            for (std::size_t i = 0; i < raft::Languages().size(); ++i) {
                const std::string ending = i == 0 ? "" : "_" + std::string(raft::Languages()[i]);
                row["title" + ending] = scenario.title.In(static_cast<Language>(i));
            }
            row["covers"] = scenario.covers;
            array.push_back(std::move(row));
        }
        Print(Line(array) + "\n");
    } else {
        Print(Table(scenarios, render::Translator(options.language)));
    }
    return 0;
}

// ---- render ----

namespace {

// Whether to use the slide layout rather than that of the full window.
bool IsSlide(const RenderOptions& options) {
    using render::UiState;
    const auto of_window = [](const PanelSwitch& one) {
        return one.open &&
               (one.panel == &UiState::timeline_open || one.panel == &UiState::story_open ||
                one.panel == &UiState::inspector_open);
    };
    return options.alone || (options.video && std::ranges::none_of(options.panels, of_window));
}

// Built-in scenarios end with a prompt to try something, which makes no sense in an export.
void RemoveClosingPrompt(LoadedScript& script) {
    if (!script.lesson.empty() || !FindScenario(script.source)) return;
    auto& lines = script.script.lines;
    const auto invitation = std::ranges::adjacent_find(
        lines, [](const raft::sim::Script::Line& one, const raft::sim::Script::Line& next) {
            return one.command.Is<raft::sim::Say>() && next.command.Is<raft::sim::PauseHere>();
        });
    if (invitation != lines.end()) lines.erase(invitation);
}

}  // namespace

render::UiState UiStateFor(const RenderOptions& options, const LoadedScript& script) {
    render::UiState ui;
    ui.hints_off = true;  // Hints are for interactive use.
    ui.still = !options.video;
    ui.theme = options.theme;
    ui.language = options.language;
    ui.class_names = options.class_names || script.class_names;
    ui.selected = options.select;
    if (IsSlide(options)) {
        ui.slide = {.title = options.video ? options.video->title : ""};
        ui.dock_view = render::FindViewById(script.view).value_or(render::ViewById("logs"));
        ui.legend_open = !options.video;
        ui.caption_open = options.video || options.page;
        if (options.video) {
            // Use the layout of a small window at any size, since slides are read from far away.
            const render::Vec2 size{static_cast<float>(options.size.width),
                                    static_cast<float>(options.size.height)};
            const float high = script.lesson.empty() ? 540 : 630;
            const float scale =
                std::min(size.x / (options.alone ? 1.3F : 16.0F / 9), size.y) / high;
            ui.size_factor =
                scale / render::SuggestedScale(size) / render::MakeTheme(options.theme).scale;
        }
    }
    if (options.view) ui.dock_view = *options.view;
    // If the dock shows the requested view, swap the two.
    if (options.stage) {
        const render::ViewKind before = ui.stage_view;
        ui.stage_view = *options.stage;
        if (ui.dock_view == ui.stage_view) ui.dock_view = before;
    }
    ui.alone = options.alone;
    // A moving timeline would account for most of the changed pixels in a video.
    ui.timeline_open = !options.video;
    for (const PanelSwitch& one : options.panels) ui.*one.panel = one.open;
    return ui;
}

namespace {

// Prints the alt text, and LaTeX and Markdown that embed the file. `width` is in millimetres; 0 for
// a video.
void PrintEmbedSnippets(const std::string& file, const std::string& description, double width) {
    const bool uses_ffmpeg = file.ends_with(".mp4") || file.ends_with(".webm");
    std::string text = description + "\n";
    // Silence pdflatex's warning about two page groups on a page. The group is needed: without it,
    // poppler draws dashes darker.
    if (file.ends_with(".pdf")) {
        text +=
            "\\ifdefined\\pdfsuppresswarningpagegroup\\global\\pdfsuppresswarningpagegroup=1\\fi\n";
    }
    if (width > 0 && !file.ends_with(".svg")) {
        const std::string number = std::to_string(width);
        text += "\\includegraphics[width=" + number.substr(0, number.find('.') + 2) + "mm]{" +
                file + "}\n";
    }
    if (!uses_ffmpeg) text += "![" + description + "](" + file + ")\n";
    Print(text);
}

Result<bool> WriteFigure(Session& session, render::UiState& ui, const RenderOptions& options) {
    if (options.figure->serif && !FindAsset("fonts/LiberationSerif-Regular.ttf")) {
        return Error{
            _("this raftarium was built without letters with serifs; install Debian's package "
              "fonts-liberation2 and build it again, or leave out --font")};
    }
    const FigureFormat format = options.out.ends_with(".pdf")   ? FigureFormat::kPdf
                                : options.out.ends_with(".png") ? FigureFormat::kPng
                                : options.text_as_paths         ? FigureFormat::kSvgOfPaths
                                                                : FigureFormat::kSvg;
    const auto drawn = DrawFigure(session, ui, *options.figure);
    if (!drawn.ok()) return Error{drawn.error()};
    const Figure& figure = drawn.value();
    const auto written = WriteFileAtomically(options.out, EncodeFigure(figure, format));
    if (!written.ok()) return Error{written.error()};
    PrintEmbedSnippets(options.out, figure.description, figure.width);
    for (const raft::LocalizedText& warning : figure.warnings)
        ReportError(warning, options.language);
    return true;
}

Result<bool> WriteScreenshot(Session& session, render::UiState& ui, const RenderOptions& options) {
    const auto image = DrawOffscreen(session, ui, options.size);
    if (!image.ok()) return Error{image.error()};
    const auto written = WritePng(image.value(), options.out);
    return written.ok() ? Result<bool>(true) : Error{written.error()};
}

// Returns an error message if --page is out of range, else an empty one. A lesson has one extra
// page, its summary, after the last text.
raft::LocalizedText CheckPageNumber(const Session& session, std::size_t texts,
                                    const RenderOptions& options) {
    const bool ends = !session.script().lesson.empty();
    if (*options.page > 0 && *options.page <= texts + (ends ? 1 : 0)) return {};
    return raft::FormatText(
        ends ? _("there is no page {page}: {file} has {n} texts, and page {end} is its end")
             : _("there is no page {page}: {file} has {n} texts"),
        {{"page", *options.page}, {"file", options.file}, {"n", texts}, {"end", texts + 1}});
}

int RenderOne(LoadedScript script, const RenderOptions& options) {
    const std::string example = "new" + std::filesystem::path(options.out).extension().string();
    const auto writable = CheckSafeToOverwrite(options.out, {options.file}, example, "");
    if (!writable.ok()) return ReportError(writable.error(), options.language);
    if ((IsSlide(options) || options.figure) && !options.page) RemoveClosingPrompt(script);
    Session session(std::move(script));
    if (options.video || (options.figure && !options.figure->moments.empty())) {
        // These seek by themselves.
    } else if (options.page) {
        const raft::LocalizedText none =
            CheckPageNumber(session, session.GoToPage(*options.page), options);
        if (!none.empty()) return ReportError(none, options.language);
    } else if (options.at) {
        const auto there = GoToTime(session, *options.at);
        if (!there.ok()) return ReportError(there.error(), options.language);
    } else if (!session.script().saved) {
        session.FinishScript();
    }
    const auto servers = session.cluster().servers().size();
    const bool server = options.select.kind == render::TargetKind::kServer;
    if (server && options.select.first >= servers) {
        return ReportError(
            raft::FormatText(
                _("--select names a server that is not there; this cluster has S1 to S{n}"),
                {{"n", servers}}),
            options.language);
    }

    render::UiState ui = UiStateFor(options, session.script());
    if (!options.page && !options.at)
        ui.why_not =
            raft::sim::GoalAt(session.script().script, session.script().script.lines.size());
    const auto written = options.video
                             ? RecordVideo(session, ui, *options.video, options.size, options.out)
                         : options.figure ? WriteFigure(session, ui, options)
                                          : WriteScreenshot(session, ui, options);
    if (!written.ok()) return ReportError(written.error(), options.language);
    if (!written.value()) return kExitInterrupted;
    if (options.video) {
        PrintEmbedSnippets(options.out, AltTextOf(session.cluster(), options.language), 0);
    }
    if (!session.problem()) return 0;
    // The output shows the run up to the failure.
    ReportError(
        raft::FormatText(_("{file}: {sentence}"),
                         {{"file", options.file}, {"sentence", session.problem()->sentence}}),
        options.language);
    return 1;
}

// Parses a script's `render` line: a file name, then flags. The script is untrusted, so the name
// must not contain a directory.
Result<RenderOptions> ParseRenderLine(const std::string& call, const RenderOptions& options) {
    std::vector<std::string> words{"raftarium", "render", options.file, "-o"};
    std::istringstream text(call);
    for (std::string word; text >> std::quoted(word, '\'');) words.push_back(word);
    if (words.size() < 5 || words[4].find('/') != std::string::npos || words[4].starts_with('.')) {
        return Error{_("a picture begins with a file's name, without a folder")};
    }
    words[4] = (std::filesystem::path(options.into) / words[4]).string();
    std::vector<const char*> argv;
    for (const std::string& word : words) argv.push_back(word.c_str());
    auto parsed = ParseOptions(static_cast<int>(argv.size()), argv.data());
    if (!parsed.ok()) return Error{parsed.error()};
    auto* const one = std::get_if<RenderOptions>(&parsed.value());
    return one == nullptr ? Result<RenderOptions>(Error{_("this is no picture")}) : *one;
}

// Executes all `render` lines of the script, each with the script up to that line.
int RenderAll(const LoadedScript& script, const RenderOptions& options) {
    std::size_t made = 0;
    std::error_code problem;  // Reported when a file is written.
    if (!options.into.empty()) std::filesystem::create_directories(options.into, problem);
    const auto& lines = script.script.lines;
    for (std::size_t i = 0; i < lines.size(); ++i) {
        const auto* const picture = lines[i].command.As<raft::sim::RenderCommand>();
        if (picture == nullptr) continue;
        const auto call = ParseRenderLine(picture->call, options);
        if (!call.ok()) {
            return ReportError(
                raft::FormatText(
                    _("{file}: line {line}: {sentence}"),
                    {{"file", options.file}, {"line", lines[i].line}, {"sentence", call.error()}}),
                options.language);
        }
        Print(call.value().out + ":\n");
        LoadedScript until_here = script;
        until_here.script.lines.resize(i);
        const int code = RenderOne(std::move(until_here), call.value());
        if (code != 0) return code;
        made += 1;
    }
    if (made > 0) return 0;
    return ReportError(_("nothing says what to draw: give -o OUT.png, or a line like render "
                         "\"logs.pdf --figure logs\" in the script"),
                       options.language);
}

}  // namespace

int RunRender(const RenderOptions& options) {
    auto loaded = LoadFor(options);
    if (!loaded.ok()) return ReportError(loaded.error(), options.language);
    if (options.out.empty()) return RenderAll(loaded.value(), options);
    return RenderOne(std::move(loaded.value()), options);
}

// ---- export ----

int RunExport(const ExportOptions& options) {
    auto loaded = LoadScript(options.file);
    if (!loaded.ok()) return ReportError(loaded.error(), options.language);
    Session session(std::move(loaded.value()));
    // Export a saved session as it was left, without running its pending script lines.
    if (!session.script().saved) session.FinishScript();
    if (session.problem()) {
        return ReportError(
            raft::FormatText(_("{file}: {sentence}"),
                             {{"file", options.file}, {"sentence", session.problem()->sentence}}),
            options.language);
    }

    const raft::sim::History& history = session.history();
    raft::sim::HistoryCursor cursor = history.cursor();
    if (!options.branch.empty()) {
        const auto branch = history.Find(options.branch);
        if (!branch) {
            std::string names;
            for (const auto& one : history.branches()) {
                if (!one.pruned) names += (names.empty() ? "" : ", ") + one.name;
            }
            return ReportError(raft::FormatText(_("no branch {branch}; there are: {names}"),
                                                {{"branch", options.branch}, {"names", names}}),
                               options.language);
        }
        cursor = {*branch, history.branches()[*branch].end};
    }
    const std::string title = session.script().title.english();
    const std::string text = options.whole
                                 ? SessionText(session)
                                 : ReplayScriptText(history, cursor, title, session.runner());
    auto written = CheckSafeToOverwrite(options.out, {options.file}, "way.raft", text);
    if (written.ok()) written = WriteFileAtomically(options.out, text);
    return written.ok() ? 0 : ReportError(written.error(), options.language);
}

namespace {

struct Dispatch {
    int operator()(const WindowOptions& options) const { return RunWindow(options); }
    int operator()(const RunOptions& options) const { return RunScript(options); }
    int operator()(const DriveOptions& options) const { return RunDrive(options); }
    int operator()(const ListOptions& options) const { return RunList(options); }
    int operator()(const RenderOptions& options) const { return RunRender(options); }
    int operator()(const ExperimentOptions& options) const { return RunExperiment(options); }
    int operator()(const ExploreOptions& options) const { return RunExplore(options); }
    int operator()(const ExportOptions& options) const { return RunExport(options); }
    int operator()(const FuzzCommandOptions& options) const { return RunFuzzCommand(options); }
    int operator()(const ExplainOptions& options) const { return RunExplain(options); }
    int operator()(const TestCommandOptions& options) const { return RunTestCommand(options); }
    int operator()(const GradeOptions& options) const { return RunGrade(options); }
    int operator()(const LinkOptions& options) const {
        const auto link = EmbeddedScriptLink(options.file, options.base);
        if (!link.ok()) return ReportError(link.error(), options.language);
        Print(link.value() + "\n");
        return 0;
    }
    int operator()(const PrintOptions& options) const {
        Print(options.text);
        return 0;
    }
};

}  // namespace

int RunProgram(int argc, char** argv) {
    InitLogging();
    const auto options = ParseOptions(argc, argv);
    const raft::Language language = LanguageFromArgs(argc, argv);
    if (!options.ok()) return ReportError(options.error(), language);
    // Exit silently when a reader such as `head` closes the pipe, even if the parent process
    // ignored SIGPIPE.
    std::signal(SIGPIPE, SIG_DFL);
    const int code = std::visit(Dispatch{}, options.value());
    if (FlushStdout()) return code;
    return ReportError(raft::_("cannot write to standard output; is the disk full?"), language);
}

}  // namespace app
