// `raftarium export`: packages lessons for students, or converts a saved session to a plain script.

#include <algorithm>
#include <filesystem>
#include <string>
#include <system_error>
#include <utility>

#include "app/cli/common_flags.h"
#include "app/cli/subcommands.h"
#include "app/export/package_file.h"
#include "app/os/files.h"
#include "app/os/subprocess.h"
#include "app/os/terminal.h"
#include "app/session/runs/run.h"
#include "app/session/runs/run_text.h"
#include "app/session/scripts/link.h"
#include "app/session/scripts/one_language.h"
#include "app/session/scripts/packed_text.h"
#include "app/session/workspace/open_script.h"
#include "app/session/workspace/package_player.h"
#include "raft/base/text.h"

namespace app::cli {

namespace {

constexpr Usage kExportUsage{
    .help = _(R"(Exports lessons for students, or converts a saved session to a plain script.

Usage:
  raftarium export LESSON... -o OUT.html [--title TEXT]
  raftarium export LESSON... -o OUT.zip [--title TEXT]
  raftarium export FILE [OPTIONS]

LESSON is the number or name of a built-in lesson, a scenario, or your own file. OUT.html contains
the web app, and opens without a server or a network. OUT.zip is a SCORM 1.2 package, which reports
one score to a learning platform. That score is computed in the student's browser, so it is
evidence of practice, not proof.

Any other output is a script that replays FILE. A lecture is copied as it is written or, with
--lang, in that language alone.
FILE may be - for standard input. The window saves its last session as raftarium/last.raft in
XDG_STATE_HOME (default: ~/.local/state).

{options}

Exit status: 0 success, 2 usage or I/O error, or the script failed.

Examples:
  $ raftarium export 1 2 3 --title "Leader election" -o week-1.zip
  $ raftarium export ~/.local/state/raftarium/last.raft -o my-run.raft
)"),
    .operands_max = Usage::kUnlimited,
    .missing_operand_error =
        _("export needs lessons or a session: raftarium export 1 2 3 -o OUT.html")};

// A lesson has its own account of a real system.
void WarnOfProfile(const session::LoadedScript& source, Language language) {
    if (!RecordsAnswers(source.kind)) ReportProfileNotices(source.script, language);
}

// Resolves a file name, a lesson number or the id of a built-in script.
Result<render::views::PackagedScript> ScriptToPackage(const std::string& operand) {
    const std::string path = InputPath(operand);
    std::error_code error;
    if (std::filesystem::exists(path, error) && !std::filesystem::is_directory(path, error)) {
        const auto text = session::ReadScriptFile(path);
        if (!text.ok()) return Error{text.error()};
        // The extension keeps it apart from the built-in scripts.
        return render::views::PackagedScript{std::filesystem::path(path).stem().string() + ".raft",
                                             text.value()};
    }
    const auto script = session::LoadScript(operand);
    if (!script.ok()) return Error{script.error()};
    if (!session::IsLink(operand))
        return render::views::PackagedScript{.id = script.value().path_or_id};
    return session::PackagedScriptOf(session::Run(script.value()));
}

Result<int> WritePackage(const CommandLine& args, render::views::Package package,
                         const std::string& output_path) {
    for (const Flag& flag : args.flags()) {
        if (flag.values.empty() || flag.name == "--title" || flag.name == "--output" ||
            flag.name == "--lang")
            continue;
        return Error{raft::FormatText(_("{flag} does not apply to an HTML file or a SCORM package"),
                                      {{"flag", flag.name}})};
    }
    std::vector<std::string> inputs;
    for (const std::string& operand : args.operands()) {
        inputs.push_back(InputPath(operand));
        auto script = ScriptToPackage(operand);
        if (!script.ok()) return Error{script.error()};
        const auto& [id, text] = script.value();
        const auto source =
            text.empty() ? session::LoadScript(id) : session::LoadScriptText(id, text);
        if (source.ok()) WarnOfProfile(source.value(), args.language());
        package.scripts.push_back(std::move(script.value()));
    }
    const auto encoded = exports::EncodePackage(package, exports::WebAppPathFor(ExecutablePath()));
    if (!encoded.ok()) return Error{encoded.error()};
    auto status = WriteOutput(output_path, encoded.value().bytes, inputs,
                              package.is_scorm ? "lessons.zip" : "lessons.html");
    if (!status.ok()) return status;
    if (const auto warning = exports::PackageWarning(encoded.value(), output_path))
        ReportError(*warning, args.language());
    return status;
}

// Returns the text of a script with slides, of which a replay would keep only the last cluster.
Result<std::string> UnchangedLecture(const session::LoadedScript& source, const std::string& file) {
    if (source.source_text.empty()) {
        return Error{
            raft::FormatText(_("{file}: a script with slides can be exported only if it is "
                               "undamaged and has at most {most} bytes; copy the file instead"),
                             {{"file", file}, {"most", session::kPackedTextMax}})};
    }
    const auto parsed = session::LoadScriptText(source.path_or_id, source.source_text);
    if (!std::ranges::equal(parsed.value().script.lines, source.script.lines, {},
                            &raft::sim::Script::Line::command, &raft::sim::Script::Line::command))
        return Error{
            _("a script with slides is copied unchanged; omit the options that change it")};
    return source.source_text;
}

}  // namespace

Result<int> ExportMain(CommandLine& args) {
    std::string output_path;
    std::string title;
    bool as_session = false;
    ScriptFlags script_flags;
    AddOutputFlag(args, output_path, _("Write to FILE instead of standard output"));
    args.Add("--title", "TEXT", title, _("The title of the HTML file or SCORM package"));
    args.Add("--session", as_session, _("Export a session, which opens where the run ends"));
    script_flags.AddWithPartialTo(args);
    if (auto early_exit = args.Parse(kExportUsage)) return *early_exit;
    const std::string extension =
        raft::ToLower(std::filesystem::path(output_path).extension().string());
    if (extension == ".html" || extension == ".htm" || extension == ".zip")
        return WritePackage(args, {.title = title, .is_scorm = extension == ".zip"}, output_path);
    if (args.operands().size() > 1 || args.HasFlag("--title"))
        return Error{_("several lessons or a title need a package: add -o OUT.html or -o OUT.zip")};

    const std::string file = InputPath(args.operands().front());
    auto loaded = script_flags.Load(file, args.language());
    if (!loaded.ok()) return Error{loaded.error()};
    const session::LoadedScript& source = loaded.value();
    WarnOfProfile(source, args.language());
    if (session::HasSlideTitles(source.script) && !source.saved_session && !as_session) {
        const auto text = UnchangedLecture(source, file);
        if (!text.ok()) return Error{text.error()};
        const std::string copy = args.HasFlag("--lang")
                                     ? session::InOneLanguage(text.value(), args.language())
                                     : text.value();
        return WriteOutput(output_path.empty() ? kStandardOutput : output_path, copy, {file},
                           "way.raft");
    }
    session::Run run(std::move(loaded.value()));
    // Export a saved session as it was left, without running its pending script lines.
    if (!run.script().saved_session) run.document().FinishScript();
    if (run.document().script_problem()) {
        return Error{raft::FormatText(
            _("{file}: {sentence}"),
            {{"file", file}, {"sentence", run.document().script_problem()->message}})};
    }
    const std::string text = as_session
                                 ? session::SessionText(run)
                                 : session::SavedScriptText(run.document(), /*keeps_rest=*/false);
    return WriteOutput(output_path.empty() ? kStandardOutput : output_path, text, {file},
                       "way.raft");
}

}  // namespace app::cli
