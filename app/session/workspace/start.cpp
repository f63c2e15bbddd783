// Opens the script that the user has named, or resumes the last stack of work.

#include "app/session/workspace/start.h"

#include <algorithm>
#include <filesystem>
#include <system_error>
#include <utility>
#include <variant>

#include "app/session/workspace/open_script.h"
#include "app/session/workspace/run_links.h"

namespace app::session {

namespace {

Result<Done> OpenNamed(Workspace& workspace, const StartOptions& options) {
    if (options.link) {
        auto script = ScriptOf(*options.link);
        if (!script.ok()) return Error{script.error()};
        return FollowLink(workspace, *options.link, std::move(script.value()));
    }
    OpenedScript opened = OpenScript(options.file);
    if (const auto* error = std::get_if<Error>(&opened)) return *error;
    auto* script = std::get_if<LoadedScript>(&opened);
    if (script != nullptr && options.seed) OverrideSeed(script->script, *options.seed);
    workspace.Open(std::move(opened));
    return Done{};
}

// Reopens the work `id` on top of its origins. Returns false if it is not stored.
bool ResumeStack(Workspace& workspace, const WorkStore& store, WorkId id) {
    // Two windows may each have opened the other's origin on top, so origins can form a cycle.
    std::vector<WorkId> seen;
    std::vector<WorkId> stack;
    for (auto record = store.Find(id); record && std::ranges::count(seen, record->id) == 0;
         record = store.Find(record->origin_id)) {
        seen.push_back(record->id);
        // A presentation resumes with the slide as written.
        if (record->kind != WorkRecord::Kind::kSideRunOfSlide)
            stack.insert(stack.begin(), record->id);
    }
    for (const WorkId next : stack) {
        workspace.FinishWork();  // Only the top one is replayed in the background.
        workspace.Reopen(next, next == stack.front() ? Placement::kAlone : Placement::kOnTop);
    }
    return !stack.empty();
}

void ResumeLastSession(Workspace& workspace, const StartOptions& options) {
    const std::optional<WorkStore>& store = workspace.recent().store();
    if (!store) return;
    if (options.earlier_ids) {
        if (!options.earlier_ids->empty())
            ResumeStack(workspace, *store, options.earlier_ids->front());
        return;
    }
    if (std::error_code error; !std::filesystem::exists(store->last_path(), error)) return;
    for (WorkRecord& record : store->List()) workspace.recent().AddEarlier(std::move(record));
    const auto last = ReadWorkRecord(store->last_path());
    if (!last || !ResumeStack(workspace, *store, last->id))
        workspace.Open(OpenScript(store->last_path()));
}

}  // namespace

Result<Workspace> StartWorkspace(const StartOptions& options, const std::string& last_path) {
    auto first = LoadBuiltin(kDefaultScenario);
    if (!first.ok()) return Error{first.error()};
    if (options.seed) OverrideSeed(first.value().script, *options.seed);
    Workspace started(std::move(first.value()));
    started.recent().UseStore(last_path);
    for (const WorkId id : options.earlier_ids.value_or(std::vector<WorkId>())) {
        if (auto record = WorkStore(last_path).Find(id))
            started.recent().AddEarlier(std::move(*record));
    }
    std::error_code error;
    const bool wants_last_session =
        options.file.empty() ? !options.new_session
                             : std::filesystem::equivalent(options.file, last_path, error);
    if (wants_last_session && !options.seed) {
        ResumeLastSession(started, options);
    } else if (!options.file.empty()) {
        if (const auto opened = OpenNamed(started, options); !opened.ok())
            return Error{opened.error()};
    }
    // A long script may still be loading.
    const JobQueue* const loading = started.pending_jobs();
    if (options.speed) started.run().document().SetSpeed(raft::sim::SpeedFrom(*options.speed));
    Run& run = started.run();
    if (options.start_time > run.history().now() &&
        (loading == nullptr || loading == &run.jobs())) {
        run.jobs().SkipTo(options.start_time);
        run.jobs().RunInitialSlices();
    }
    if (!options.link && !run.script().saved_session && !started.load_failure() &&
        !run.script().opens_complete)
        run.document().Play();
    return started;
}

}  // namespace app::session
