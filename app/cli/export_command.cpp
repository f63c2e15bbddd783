// `raftarium export`: writes a scenario or a saved session as a plain script.

#include <algorithm>
#include <string>
#include <utility>

#include "app/cli/common_flags.h"
#include "app/cli/subcommands.h"
#include "app/os/files.h"
#include "app/os/terminal.h"
#include "app/session/runs/run.h"
#include "app/session/runs/run_text.h"
#include "app/session/scripts/one_language.h"
#include "app/session/scripts/packed_text.h"

namespace app::cli {

namespace {

constexpr Usage kExportUsage{
    .help = _(R"(Writes a scenario or a saved session as a plain script.

Usage:
  raftarium export FILE [OPTIONS]

The script replays FILE. A lecture is copied as it is written or, with --lang, in that language
alone.
FILE may be - for standard input. The window saves its last session as raftarium/last.raft in
XDG_STATE_HOME (default: ~/.local/state).

{options}

Exit status: 0 success, 2 usage or I/O error, or the script failed.

Examples:
  $ raftarium export lecture-1 -o my-lecture.raft
  $ raftarium export ~/.local/state/raftarium/last.raft -o my-run.raft
)"),
    .operands_max = 1,
    .missing_operand_error = _("export needs a file: raftarium export FILE -o OUT.raft")};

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
    bool as_session = false;
    ScriptFlags script_flags;
    AddOutputFlag(args, output_path, _("Write to FILE instead of standard output"));
    args.Add("--session", as_session, _("Export a session, which opens where the run ends"));
    script_flags.AddWithPartialTo(args);
    if (auto early_exit = args.Parse(kExportUsage)) return *early_exit;

    const std::string file = InputPath(args.operands().front());
    auto loaded = script_flags.Load(file, args.language());
    if (!loaded.ok()) return Error{loaded.error()};
    const session::LoadedScript& source = loaded.value();
    // A lesson has its own account of a real system.
    if (!RecordsAnswers(source.kind)) ReportProfileNotices(source.script, args.language());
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
