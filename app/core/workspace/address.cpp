// Chooses between an open run and a new one for a link.
#include "app/core/workspace/address.h"

#include <algorithm>
#include <utility>

#include "app/core/scripts/link.h"
#include "app/core/workspace/clicker.h"
#include "app/core/workspace/learning.h"
#include "app/core/workspace/run_links.h"
#include "app/os/files.h"
#include "raft/base/text.h"

namespace app::core {

namespace {

// Returns the part of an address that names the script with this `SourceOf`. A file, a script
// that fits in no link and the sandbox share one, so that Back never leads to an earlier version of
// a script.
std::string AddressOfSource(std::string_view script_source) {
    std::string source(script_source);
    if (FindScenario(source) || source.starts_with(kPracticePrefix))
        return FormatLink({.scenario_id = source});
    if (source.starts_with(kStoryPrefix) && source != kStoryPrefix) return source;
    if (source.starts_with("http") && IsLink(source)) return FormatLink({.script_url = source});
    return FormatLink({.opened_screen = views::Screen::kRun});
}

Result<LoadedScript> LinkedScript(const Link& link, const LinkContext& context) {
    if (link.script_url.empty() || context.downloaded_path.empty()) return ScriptOf(link);
    if (const auto text = ReadWholeFile(context.downloaded_path); text.ok())
        return LoadScriptText(link.script_url, text.value());
    return Error{raft::FormatText(_("cannot load {source}; check the URL, and that its server "
                                    "allows cross-origin requests (CORS)"),
                                  {{"source", link.script_url}})};
}

// Shows the target of `link` in an open run of `script`. Returns false if none has it.
bool ReturnToTarget(Workspace& workspace, const Link& link, const LoadedScript& script,
                    const LinkContext& context) {
    if (link.HasTargetPosition() || link.in_side_run || context.is_on_top ||
        workspace.pending_jobs() != nullptr)
        return false;
    const std::string address = AddressOfSource(SourceOf(script));
    const bool is_open = AddressOfSource(SourceOf(workspace.saved_run().script())) == address;
    if (is_open && CurrentStop(workspace.saved_run()).page > 0) {
        if (link.page > 0) return workspace.ReturnToPage(link.page);
        // A lesson or lecture from a file has the address of the sandbox.
        return RecordsAnswers(script.kind) || (context.is_revisit && link.opened_screen);
    }
    if (!context.is_revisit || RecordsAnswers(script.kind)) return false;
    if (is_open) return link.page == 0 || workspace.saved_run().document().modified();
    const bool is_sandbox = script.kind == RunKind::kSandbox && script.path_or_id.empty();
    if (is_sandbox) workspace.OpenSandbox();
    return is_sandbox;
}

// Returns the current screen or, if that is a tool without an address, the nearest one below it.
views::Screen AddressedScreen(const views::PlaceStack& places) {
    auto place = places.end() - 1;
    while (place->screen > views::Screen::kRules && place != places.begin()) --place;
    return place->screen;
}

// Opens the screen of rules, with the link's script on top of it if there is one. The address holds
// the run itself, because searching for it again can take seconds.
Result<Done> OpenCounterexample(Workspace& workspace, views::UiState& ui, const Link& link) {
    const auto script = ScriptOf({.embedded_script = link.embedded_script});
    if (!script.ok()) return Error{script.error()};
    while (workspace.run().script().kind == RunKind::kCounterexample &&
           workspace.origin() != nullptr)
        workspace.Apply(views::Return{});
    ApplyLinkAppearance(link, workspace, ui);
    if (link.embedded_script.empty()) return Done{};
    views::WatchRun watch{.from_current_state = false};
    for (const auto& line : script.value().script.lines) watch.commands.push_back(line.command);
    workspace.Apply(watch);
    workspace.run().jobs().SeekPage(link.page);
    return Done{};
}

Result<Done> OpenTarget(Workspace& workspace, views::UiState& ui, Link link,
                        const LinkContext& context) {
    if (link.opened_screen == views::Screen::kRules) return OpenCounterexample(workspace, ui, link);
    if (link.opened_screen && IsCourseScreen(*link.opened_screen)) return Done{};
    if (context.is_for_student)
        link.scenario_id = ForStudent({ScenarioIdOf(link.scenario_id)}, ui).path;
    auto loaded = LinkedScript(link, context);
    if (!loaded.ok()) return Error{loaded.error()};
    LoadedScript& script = loaded.value();
    const Placement placement = context.is_on_top ? Placement::kOnTop : Placement::kAlone;
    if (!context.is_for_student) return FollowLink(workspace, link, std::move(script), placement);
    if (ReturnToTarget(workspace, link, script, context)) {
        NoteJump(ui);
        return Done{};
    }
    return FollowLink(workspace, link, std::move(script), placement, ui.progress);
}

}  // namespace

void OpenLink(Workspace& workspace, views::UiState& ui, const std::string& text,
              const LinkContext& context) {
    if (text == "#") {
        ui.dialogs.clear();
        return workspace.OpenScreen(views::Screen::kStart);
    }
    const auto link = ParseLink(text);
    const Result<Done> opened =
        link.ok() ? OpenTarget(workspace, ui, link.value(), context) : Error{link.error()};
    if (!opened.ok()) ui.toast_text = opened.error().In(ui.settings.language);
    if (!opened.ok() || context.is_on_top || link.value().opened_screen == views::Screen::kRules)
        return;
    ApplyLinkAppearance(link.value(), workspace, ui);
}

std::string AddressOf(const Workspace& workspace, const views::UiState& ui) {
    const views::Screen addressed = AddressedScreen(workspace.top().places);
    if (addressed == views::Screen::kStart) return "#";
    if (IsCourseScreen(addressed)) return FormatLink({.opened_screen = addressed});
    std::string rules =
        FormatLink({.opened_screen = views::Screen::kRules, .changed_rules = ui.changed_rules});
    if (addressed == views::Screen::kRules) return rules;
    if (workspace.pending_jobs() != nullptr || ui.bare_layout) return "";
    const bool is_run_of_rules = workspace.run().script().kind == RunKind::kCounterexample &&
                                 HasScreen(workspace.AllPlaces(), views::Screen::kRules);
    const Run& run = is_run_of_rules ? workspace.run() : workspace.saved_run();
    std::string address = AddressOfSource(SourceOf(run.script()));
    if (is_run_of_rules)
        address = address.starts_with(kStoryPrefix) ? address + "&" + rules.substr(1) : rules;
    const std::size_t page = CurrentStop(run).page;
    if (page == 0 || address.starts_with("#open=")) return address;
    return address +
           "&page=" + (run.lesson().lesson_runner().ended() ? "end" : std::to_string(page));
}

}  // namespace app::core
