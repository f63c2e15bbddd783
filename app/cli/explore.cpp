// `raftarium explore`: runs the model checker on all cores and reports the result.
#include <algorithm>
#include <chrono>
#include <ctime>
#include <string>
#include <utility>
#include <vector>

#include "app/cli/seed_runner.h"
#include "app/cli/subcommands.h"
#include "app/os/files.h"
#include "app/os/terminal.h"
#include "app/session/json.h"
#include "app/session/session.h"
#include "app/session/session_file.h"
#include "raft/verify/model_check/model_check_job.h"

namespace app {

namespace {

using raft::sim::ModelCheckJob;

// Fixed, because it determines which of several equally short traces is found.
constexpr std::uint32_t kBlocksAtOnce = 32;

struct ExploreStart {
    raft::sim::ModelCheckQuery query{};
    std::string way{};  // The script that leads to the initial state.
};

Result<ExploreStart> StartAfterFile(const ExploreOptions& options) {
    auto loaded = LoadScript(options.file);
    if (!loaded.ok()) return Error{loaded.error()};
    Session session(std::move(loaded.value()));
    if (!session.script().saved) session.FinishScript();
    if (session.problem()) {
        return Error{
            raft::FormatText(_("{file}: {sentence}"),
                             {{"file", options.file}, {"sentence", session.problem()->sentence}})};
    }
    const raft::sim::History& history = session.history();
    return ExploreStart{{.cluster = history.cluster(),
                         .bounds = raft::sim::DefaultBoundsFor(history.cluster().options().node)},
                        ReplayScriptText(history, history.cursor(),
                                         session.script().title.english(), session.runner())};
}

Result<ExploreStart> StartFromNewCluster(const ExploreOptions& options) {
    raft::sim::SearchCase one = raft::sim::CaseFor(options.bugs);
    one.servers = options.servers.value_or(one.servers);
    raft::sim::Cluster trial;
    for (std::string setting : options.settings) {
        std::ranges::replace(setting, '=', ' ');
        if (const auto status = ExecuteLines(trial, {"set " + setting}); !status.ok()) {
            return Error{raft::FormatText(_("{file}: {sentence}"), {{"file", "--set " + setting},
                                                                    {"sentence", status.error()}})};
        }
        one.settings.push_back(setting);
    }
    if (raft::DependsOnClocks(trial.options().node)) one.bounds.waits = 1;
    return ExploreStart{QueryOfCase(one, options.bugs),
                        raft::sim::HeaderComments("title", _("What the search found"))};
}

// Returns false if a signal interrupted the search.
bool SearchToEnd(ModelCheckJob& check_job, const ExploreOptions& options) {
    using std::chrono::steady_clock;
    const TerminationSignals signals;
    ProgressLine progress(!options.json);
    const auto began = steady_clock::now();
    raft::ForEachTask for_each;
    if (options.jobs != 1)
        for_each = [&](std::size_t n, const auto& task) { ParallelFor(options.jobs, n, task); };
    while (check_job.Work(kBlocksAtOnce, for_each) == ModelCheckJob::Answer::kSearching) {
        const auto now = steady_clock::now();
        if (signals.received() ||
            (options.time && now - began >= std::chrono::microseconds(*options.time)))
            check_job.Cancel();
        progress.Update([&] { return check_job.Headline().In(options.language); });
    }
    return !signals.received();
}

std::string FoundScript(std::string way, const ModelCheckJob& check_job, bool with_texts) {
    for (const std::string& line : check_job.found()->Lines(with_texts)) way += line + "\n";
    return with_texts ? way + "pause-here\n" : way;
}

void PrintModelCheckResult(const ModelCheckJob& check_job, const std::string& way,
                           const ExploreOptions& options) {
    if (options.json) {
        Json json = ModelCheckJson(check_job);
        json["shard"] = std::to_string(options.shard) + "/" + std::to_string(options.shards);
        json["cpu_ms"] = std::clock() / (CLOCKS_PER_SEC / 1000);
        if (check_job.found()) json["script"] = FoundScript(way, check_job, false);
        return Print(Line(json) + "\n");
    }
    const auto say = [&](const raft::LocalizedText& text) {
        Print(text.In(options.language) + "\n");
    };
    say(raft::FormatText(
        options.sought.empty() ? _("Can harm be done?") : _("Can this happen: {what}?"),
        {{"what", options.sought}}));
    say(check_job.Headline());
    for (const std::string& line : check_job.ScopeNotes(options.language)) Print(line + "\n");
    if (!check_job.found()) return;
    Print("\n" + check_job.found()->Text(options.language) + "\n");
    if (!options.out.empty())
        return say(raft::FormatText(_("To watch it, step by step: raftarium {file}"),
                                    {{"file", raft::LocalizedText(options.out)}}));
    say(_("As a script (-o FILE.raft writes it with its sentences, for the window):"));
    Print("\n" + FoundScript(way, check_job, false));
}

}  // namespace

int RunExplore(const ExploreOptions& options) {
    constexpr int kUndecided = 3;
    auto start = options.file.empty() ? StartFromNewCluster(options) : StartAfterFile(options);
    if (!start.ok()) return ReportError(start.error(), options.language);
    auto& [query, way] = start.value();
    if (!options.out.empty()) {
        auto free = CheckSafeToOverwrite(options.out, {options.file}, "found.raft", way);
        if (free.ok()) free = CheckWritable(options.out);
        if (!free.ok()) return ReportError(free.error(), options.language);
    }
    for (const auto& [bound, most] : options.bounds) query.bounds.*bound = most;
    if (!options.sought.empty()) query.sought = options.sought;
    query.cycles = query.cycles && options.sought.empty();
    query.retry_with_fewer_messages = false;
    query.shard = {options.shard, options.shards};
    query.memory = std::uint64_t{options.megabytes} << 20U;

    ModelCheckJob check_job(std::move(query));
    if (check_job.answer() == ModelCheckJob::Answer::kRefused)
        return ReportError(check_job.Headline(), options.language);
    const bool whole = SearchToEnd(check_job, options);
    if (check_job.found() && !options.out.empty()) {
        const auto written = WriteFileAtomically(options.out, FoundScript(way, check_job, true));
        if (!written.ok()) return ReportError(written.error(), options.language);
    }
    if (!check_job.found() || !IsStandardOutput(options.out))
        PrintModelCheckResult(check_job, way, options);
    if (!whole) return kExitInterrupted;
    if (check_job.answer() == ModelCheckJob::Answer::kUndecided) return kUndecided;
    return check_job.answer() == ModelCheckJob::Answer::kYes ? 1 : 0;
}

}  // namespace app
