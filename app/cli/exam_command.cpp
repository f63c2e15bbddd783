// `raftarium exam`: generates exam questions, and exports them for print or for other programs.

#include <algorithm>
#include <cstdint>
#include <filesystem>
#include <optional>
#include <random>
#include <string>
#include <system_error>
#include <utility>
#include <vector>

#include "app/cli/common_flags.h"
#include "app/cli/subcommands.h"
#include "app/export/exam_files.h"
#include "app/export/exam_generation.h"
#include "app/export/output_files.h"
#include "app/export/own_questions.h"
#include "app/os/files.h"
#include "app/os/terminal.h"
#include "app/session/workspace/open_script.h"
#include "raft/base/text.h"
#include "raft/course/exam.h"
#include "raft/course/script_pages.h"

namespace app::cli {

namespace {

using raft::course::ExamPlan;
using raft::course::ExamTopic;
using raft::course::kExamTopics;
using render::views::ExamFormat;
using render::views::kExamFormats;

std::string ExamTopicTable(Language language) {
    std::vector<std::vector<std::string>> rows;
    for (const raft::course::Exercise topic : kExamTopics) {
        rows.push_back({std::string("  ") + RowOf(topic).id, RowOf(topic).title.In(language)});
    }
    return _("\nTopics:\n", "of an exam").In(language) + FormatTable(rows);
}

constexpr Usage kExamUsage{
    .help = _(R"(Generates multiple-choice exam questions with figures, answers and explanations.

Usage:
  raftarium exam -o OUT [SCRIPT[=POINTS,...] ...] [OPTIONS]

Each ask line of a SCRIPT adds a question of your own after the generated ones, and a
reconstruct line adds the questions of its answer key. POINTS is one number for all of a script's
questions, or one number for each (default: 1).

The extension of OUT selects the format:
  .pdf    the exam for printing; the answer key goes to a second file, NAME-key.pdf
  .tex    LaTeX source, with NAME-key.tex and a folder of figures for each of the two
  .md     Markdown source, likewise
  .xml    Moodle XML
  .zip    a QTI package, as for Canvas
  .json   data for your own tools; -o - also writes JSON

{options}

The same seed and options give the same questions in every format and language. Anyone who knows
the seed can generate the answers.

Exit status: 0 success, 2 usage or I/O error.

Examples:
  $ raftarium exam -o final.pdf --count 30 --variants 3
  $ raftarium exam -o quiz.xml --topics who-can-win,what-survives --count 6 --seed 7
  $ raftarium exam -o final.tex --topics who-can-win=2,is-it-done=3
)"),
    .operands_max = Usage::kUnlimited,
    .help_appendix = ExamTopicTable};

struct ExamOptions {
    ExamPlan plan{};
    exports::ExamOutput output{};
    std::vector<std::string> script_paths{};
    bool overwrite = false;
};

std::optional<std::size_t> ParseExamPoints(const std::string& text) {
    const auto points = raft::sim::ParseExactNumber<std::size_t>(text);
    return points && *points >= 1 && *points <= 100 ? points : std::nullopt;
}

// Parses "who-can-win" or "who-can-win=2".
std::optional<ExamTopic> ParseExamTopic(const std::string& text) {
    const std::size_t sign = text.find('=');
    const auto points = ParseExamPoints(sign == std::string::npos ? "1" : text.substr(sign + 1));
    const auto topic = std::ranges::find_if(kExamTopics, [&](raft::course::Exercise each) {
        return text.substr(0, sign) == RowOf(each).id;
    });
    if (topic == kExamTopics.end() || !points) return std::nullopt;
    return ExamTopic{*topic, *points};
}

std::optional<std::string> ParseExamTitle(const std::string& text) {
    const auto characters = raft::Utf8Chars(raft::Trim(text));
    // XML does not allow U+FFFE and U+FFFF.
    const bool printable = std::ranges::none_of(characters, [](const raft::Utf8Char& each) {
        return raft::IsControlChar(each.code_point) ||
               (each.code_point >= 0xFFFD && each.code_point <= 0xFFFF);
    });
    if (!printable || characters.empty() || characters.size() > 100) return std::nullopt;
    return std::string(raft::Trim(text));
}

void AddExamFlags(CommandLine& args, ExamOptions& options) {
    ExamPlan& plan = options.plan;
    AddOutputFlag(args, options.output.exam_path, _("File to write"));
    std::vector<std::string> topic_ids;
    for (const raft::course::Exercise topic : kExamTopics) topic_ids.emplace_back(RowOf(topic).id);
    const raft::LocalizedText topics(raft::Join(topic_ids, ", "));
    args.Add(
        "--topics",
        ValueSyntax<std::vector<ExamTopic>>{
            "TOPIC[=N],...", ParseCommaList<ExamTopic, ParseExamTopic>,
            raft::FormatText(
                _("one or more of {names}, each optionally with =N for 1 to 100 points"),
                {{"names", topics}}),
            "who-can-win,what-survives=2"},
        plan.topics,
        _("Topics, which the questions take in turn, and their points (default: all, 1 point)"));
    args.Add("--count", CountSyntax(0, 100, "30"), plan.generated_count,
             _("Generated questions in each variant (default: one per topic)"));
    args.Add("--variants", CountSyntax(1, raft::course::kExamVariantsMax, "3"), plan.variant_count,
             _("Variants with the same topics but different questions (default: 1)"));
    args.Add("--level", CountSyntax(1, raft::course::kLevelCount, "2"), plan.difficulty_level,
             _("Difficulty from 1 to 3 (default: 2)"));
    args.Add("--seed", SeedSyntax(), plan.seed, _("Seed of the questions (default: random)"));
    args.Add("--title",
             ValueSyntax<std::string>{"TEXT", ParseExamTitle, _("one line of 1 to 100 characters"),
                                      "'Final exam'"},
             plan.title, _("Title of the exam"));
    args.Add("--overwrite", options.overwrite, _("Replace an existing exam and its answer key"));
    args.Add("--qti", ChoiceSyntax<bool>({{"1.2", false}, {"2.1", true}}),
             options.output.uses_qti_2,
             _("QTI version: 1.2 for Canvas, 2.1 for TAO (default: 1.2)"));
    args.BeginGroup(_("Options for print"));
    args.Add("--key", "FILE", options.output.key_path,
             _("File for the answer key (default: NAME-key, in the format of the exam)"));
    args.Add("--paper",
             ChoiceSyntax<exports::PaperSize>(
                 {{"a4", exports::kA4Paper}, {"letter", exports::kLetterPaper}}),
             options.output.paper, _("Paper size (default: a4)"));
}

// Adds the questions of a script to the plan. `points_text` is "2" or "2,1,3".
std::optional<Error> AddOwnQuestions(const raft::sim::Script& script,
                                     const std::string& points_text, ExamOptions& options) {
    const Language language = options.plan.language;
    auto questions = exports::ReadOwnQuestions(script, language);
    if (!questions.ok()) return Error{questions.error()};
    const std::size_t count = questions.value().size();
    const auto points = ParseCommaList<std::size_t, ParseExamPoints>(points_text);
    if (!points || (points->size() != 1 && points->size() != count)) {
        return Error{raft::FormatText(_("the points after = must be whole numbers from 1 to 100: "
                                        "one for all questions, or one for each of the {n}"),
                                      {{"n", count}})};
    }
    for (std::size_t i = 0; i < count; ++i) {
        options.plan.own_questions.push_back(questions.value()[i]);
        options.plan.own_questions.back().points = (*points)[i % points->size()];
    }
    ReportProfileNotices(script, language);
    return exports::CheckQuestionGlyphs(questions.value(), options.output.format, language);
}

// Reads the operands, each of which is SCRIPT or SCRIPT=POINTS.
std::optional<Error> ReadExamScripts(const CommandLine& args, ExamOptions& options) {
    for (const std::string& operand : args.operands()) {
        std::error_code ignored;
        const std::size_t sign =
            std::filesystem::exists(operand, ignored) ? std::string::npos : operand.rfind('=');
        const std::string path = InputPath(operand.substr(0, sign));
        const auto loaded = session::LoadScript(path);
        if (!loaded.ok()) return Error{loaded.error()};
        options.script_paths.push_back(path);
        const std::string points_text = sign == std::string::npos ? "1" : operand.substr(sign + 1);
        if (const auto error = AddOwnQuestions(loaded.value().script, points_text, options)) {
            return Error{raft::FormatText(_("{file}: {sentence}"),
                                          {{"file", path}, {"sentence", error->message}})};
        }
        if (QuestionsNeedContext(loaded.value().kind)) {
            ReportError(
                raft::FormatText(_("The questions of {file} may rely on earlier pages, messages or "
                                   "partitions, which an exam does not show. Check each question."),
                                 {{"file", path}}),
                args.language());
        }
    }
    return std::nullopt;
}

std::optional<Error> CompleteExamPlan(const CommandLine& args, ExamPlan& plan) {
    plan.language = args.language();
    if (plan.title.empty()) plan.title = render::views::kDefaultExamTitle.In(plan.language);
    if (!args.HasFlag("--seed")) {
        std::random_device entropy;
        plan.seed = std::uint64_t{entropy()} << 32U | entropy();
    }
    if (!args.HasFlag("--count")) plan.generated_count = plan.topics.size();
    if (plan.generated_count == 0 && args.operands().empty())
        return Error{_("--count 0 needs a script with your own questions")};
    if (args.HasFlag("--topics") && plan.generated_count < plan.topics.size()) {
        return Error{raft::FormatText(_("--count must be at least {n}, the number of --topics"),
                                      {{"n", plan.topics.size()}})};
    }
    return std::nullopt;
}

// Refuses to replace a file without --overwrite. It may hold the only copy of the answers and the
// random seed of an exam that has been handed out, or a lecturer's edits.
std::optional<Error> CheckExamFile(const ExamOptions& options, const std::string& path) {
    std::error_code error;
    if (options.overwrite || path == kStandardOutput ||
        std::filesystem::file_size(path, error) == 0 || error)
        return std::nullopt;
    return Error{raft::FormatText(_("{path} already exists, and may belong to an exam that is "
                                    "in use; choose another name, or add --overwrite"),
                                  {{"path", path}})};
}

// Determines the format and the key's path, reads the scripts, whose checks depend on the format,
// and checks that the exam and the key can be written.
std::optional<Error> CompleteExamOutput(const CommandLine& args, ExamOptions& options) {
    const std::string& out = options.output.exam_path;
    if (out.empty()) return Error{_("exam needs a file to write: raftarium exam -o exam.pdf")};
    const std::string lowercase_path = out == kStandardOutput ? ".json" : raft::ToLower(out);
    const auto* const match = std::ranges::find_if(kExamFormats, [&](const auto& format) {
        return lowercase_path.ends_with(format.extension);
    });
    if (match == std::end(kExamFormats)) {
        return Error{
            raft::FormatText(_("cannot write {out}; the supported formats are {formats}"),
                             {{"out", out}, {"formats", ".pdf, .tex, .md, .xml, .zip, .json"}})};
    }
    options.output.format = match->format;
    if (args.HasFlag("--qti") && options.output.format != ExamFormat::kQti)
        return Error{_("--qti needs a QTI package as output: -o OUT.zip")};
    const bool has_pages =
        options.output.format == ExamFormat::kPdf || options.output.format == ExamFormat::kLatex;
    const bool has_key = match->has_key_file;
    if (args.HasFlag("--paper") && !has_pages)
        return Error{_("--paper needs a .pdf or .tex file as output")};
    if (args.HasFlag("--key") && !has_key)
        return Error{_("--key needs a .pdf, .tex or .md file as output")};
    const std::string extension(match->extension);
    if (has_key) {
        if (!args.HasFlag("--key")) options.output.key_path = KeyPathOf(out, match->format);
        if (!raft::ToLower(options.output.key_path).ends_with(extension) ||
            ResolvePath(options.output.key_path) == ResolvePath(out)) {
            return Error{
                raft::FormatText(_("--key must name a {extension} file other than the exam"),
                                 {{"extension", extension}})};
        }
    }
    if (options.output.format == ExamFormat::kPdf) {
        if (auto error = exports::CheckPdfGlyphs(
                options.plan.title, options.plan.language,
                _("the PDF's fonts have no {character}; choose a --title without it")))
            return error;
    }
    if (auto error = ReadExamScripts(args, options)) return error;
    for (const std::string& path : {options.output.key_path, out}) {
        const auto writable = CheckOutput(path, options.script_paths, "new" + extension);
        if (!writable.ok()) return Error{writable.error()};
    }
    if (auto error = CheckExamFile(options, options.output.key_path)) return error;
    return CheckExamFile(options, out);
}

}  // namespace

Result<int> ExamMain(CommandLine& args) {
    ExamOptions options;
    const ExamPlan& plan = options.plan;
    AddExamFlags(args, options);
    if (auto early_exit = args.Parse(kExamUsage)) return *early_exit;
    if (auto error = CompleteExamPlan(args, options.plan)) return *error;
    if (auto error = CompleteExamOutput(args, options)) return *error;

    const TerminationSignals signals;
    ProgressLine progress_line;
    MsgId phase = _("Generating question {done} of {all}");
    const auto progress = [&](std::size_t done_count) {
        progress_line.Update([&] {
            return raft::FormatText(phase, {{"done", done_count + 1},
                                            {"all", plan.question_count() * plan.variant_count}})
                .In(plan.language);
        });
        return !signals.received();
    };
    const auto exam =
        exports::GenerateExam(plan, progress,
                              _("{topic} has too few distinct questions at this level; "
                                "lower --count, add --topics or raise --level"));
    if (signals.received()) return kExitInterrupted;
    if (!exam.ok()) return Error{exam.error()};
    phase = _("Drawing question {done} of {all}");
    const std::vector<exports::OutputFile> files =
        EncodeExam(exam.value(), options.output, progress);
    if (signals.received()) return kExitInterrupted;
    progress_line.Clear();
    for (const exports::OutputFile& file : files) {  // Only now are the figures known.
        if (auto error = CheckExamFile(options, file.path)) return *error;
    }
    const auto written = files.size() == 1 ? WriteFileAtomically(files[0].path, files[0].bytes)
                                           : exports::WriteFilesTogether(files);
    if (!written.ok()) return Error{written.error()};
    if (options.output.exam_path == kStandardOutput) return 0;
    Print(raft::FormatText(options.output.key_path.empty()
                               ? _("Wrote {out} with seed {seed}.\n")
                               : _("Wrote {out} and {key} with seed {seed}.\n"),
                           {{"out", options.output.exam_path},
                            {"key", options.output.key_path},
                            {"seed", plan.seed}})
              .In(plan.language));
    return 0;
}

}  // namespace app::cli
