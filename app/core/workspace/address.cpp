// Chooses between an open run and a new one for a link.
#include "app/core/workspace/address.h"

#include <algorithm>
#include <utility>

#include "app/core/scripts/link.h"
#include "app/core/scripts/packed_text.h"
#include "app/core/workspace/clicker.h"
#include "app/core/workspace/learning.h"
#include "app/core/workspace/run_links.h"
#include "raft/base/text.h"

namespace app::core {

namespace {

// Returns the part of an address that names `script`; empty if no link can, as for a file.
std::string AddressOfScript(const LoadedScript& script) {
    const std::string& source = script.path_or_id;
    if (script.kind == RunKind::kSandbox) return FormatLink({.opened_screen = views::Screen::kRun});
    if (IsBuiltin(source)) return FormatLink({.scenario_id = source});
    if (source.starts_with(kStoryPrefix) && source.size() < kLinkLengthMax &&
        script.source_text.size() <= kPackedTextMax)
        return source;
    return IsAddress(source) ? FormatLink({.script_url = source}) : "";
}

// Shows the target of `link` in the run on screen. Returns false if that does not have it.
bool ReturnToTarget(Workspace& workspace, const Link& link, const LoadedScript& script) {
    const Run& run = workspace.saved_run();
    if (link.HasTargetPosition() || link.in_side_run || workspace.pending_jobs() != nullptr ||
        run.script().path_or_id != script.path_or_id ||
        run.script().source_text != script.source_text || CurrentStop(run).page == 0)
        return false;
    return link.page > 0 ? workspace.ReturnToPage(link.page) : RecordsAnswers(script.kind);
}

// Returns the current screen or, if that is a tool without an address, the nearest one below it.
views::Screen AddressedScreen(const views::PlaceStack& places) {
    auto place = places.end() - 1;
    while (place->screen > views::Screen::kExperiments && place != places.begin()) --place;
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
    workspace.Apply(WatchRunOf(script.value(), /*from_current_state=*/false));
    workspace.run().jobs().SeekPage(link.page);
    return Done{};
}

void ShowFailure(Workspace& workspace, const raft::LocalizedText& error) {
    workspace.ShowFailure({error});
}

// Opens the run that `link` names, if it names one.
Result<Done> OpenRunOf(Workspace& workspace, views::UiState& ui, Link link,
                       const LinkContext& context) {
    if (link.opened_screen && IsCourseScreen(*link.opened_screen)) return Done{};
    const bool names_run = !link.scenario_id.empty() || !link.script_url.empty() ||
                           !link.embedded_script.empty() || link.HasTargetPosition();
    if (!names_run && !link.experiment_arguments.empty()) return Done{};
    workspace.NarrateLaterScripts();
    if (!names_run && link.opened_screen == views::Screen::kRun) {
        workspace.OpenSandbox();
        return Done{};
    }
    if (context.is_for_student)
        link.scenario_id = ForStudent({ScenarioIdOf(link.scenario_id)}, ui).path;
    auto loaded = link.script_url.empty() ? ScriptOf(link)
                                          : DownloadedScript(link.script_url, context.downloads);
    if (!loaded.ok()) return Error{loaded.error()};
    LoadedScript& script = loaded.value();
    if (script.kind == RunKind::kSandbox)
        script = OtherFreeRun(std::move(script), names_run ? kSharedRunTitle : kNewClusterTitle);
    if (context.is_for_student && ReturnToTarget(workspace, link, script)) {
        NoteJump(ui);
        return Done{};
    }
    Opening opening =
        OpeningOfLink(link, std::move(script),
                      context.is_for_student ? ui.progress : raft::course::StudentProgress());
    if (context.is_for_student && !link.HasTargetPosition())
        workspace.QueueLatestAttempt(opening.next);
    opening.placement = context.is_on_top ? Placement::kOnTop : Placement::kAlone;
    opening.next.is_lookup = context.is_on_top;
    Result<Done> opened = workspace.Open(std::move(opening));
    if (context.is_address) workspace.ReportLaterFailure(ShowFailure);
    return opened;
}

Result<Done> OpenTarget(Workspace& workspace, views::UiState& ui, const Link& link,
                        const LinkContext& context) {
    if (link.opened_screen == views::Screen::kRules) return OpenCounterexample(workspace, ui, link);
    Result<Done> opened = OpenRunOf(workspace, ui, link, context);
    if (opened.ok() && !context.is_on_top) ApplyLinkAppearance(link, workspace, ui);
    if (!opened.ok() && context.is_address) ApplyLinkLook(link, ui);
    return opened;
}

}  // namespace

Result<Done> OpenLink(Workspace& workspace, views::UiState& ui, const std::string& text,
                      const LinkContext& context) {
    if (context.is_address) {
        ui.dialogs.clear();
        workspace.CancelOpening();
    }
    if (text == "#") {
        ui.dialogs.clear();
        workspace.OpenScreen(views::Screen::kStart);
        return Done{};
    }
    const auto link = ParseLink(text);
    Result<Done> opened =
        link.ok() ? OpenTarget(workspace, ui, link.value(), context) : Error{link.error()};
    if (opened.ok() || !context.is_address) return opened;
    ShowFailure(workspace, opened.error());
    return Done{};
}

std::string AddressOf(const Workspace& workspace, const views::UiState& ui) {
    const views::Screen addressed = AddressedScreen(workspace.top().places);
    if (addressed == views::Screen::kStart) return "#";
    if (addressed == views::Screen::kFailure) return "";
    if (IsCourseScreen(addressed)) return FormatLink({.opened_screen = addressed});
    if (addressed == views::Screen::kExperiments)
        return FormatLink({.experiment_arguments = ui.experiment_arguments});
    std::string rules =
        FormatLink({.opened_screen = views::Screen::kRules, .changed_rules = ui.changed_rules});
    if (addressed == views::Screen::kRules) return rules;
    if (ui.bare_layout) return "";
    const bool is_run_of_rules = workspace.run().script().kind == RunKind::kCounterexample &&
                                 HasScreen(workspace.AllPlaces(), views::Screen::kRules);
    const Run& run = is_run_of_rules ? workspace.run() : workspace.saved_run();
    std::string address = AddressOfScript(run.script());
    if (is_run_of_rules) address = address.empty() ? rules : address + "&" + rules.substr(1);
    if (const std::string& link = workspace.open_script().link; address.empty())
        return link.empty() ? "#" : link;
    const std::size_t page = CurrentStop(run).page;
    if (page == 0 || address.starts_with("#open=")) return address;
    return address +
           "&page=" + (run.lesson().lesson_runner().ended() ? "end" : std::to_string(page));
}

std::string PlaceName(const Workspace& workspace) {
    if (workspace.pending_jobs() != nullptr || workspace.load_failure()) return "";
    const views::Screen screen = workspace.place().screen;
    std::string name = "screen " + std::to_string(static_cast<int>(screen));
    if (screen != views::Screen::kRun) return name;
    const Run& run = workspace.run();
    const std::size_t depth = workspace.open_runs().size();
    name += ", run " + std::to_string(depth) + " " + run.script().title.english() + " " +
            std::to_string(raft::Fnv1a(run.script().path_or_id));
    if (depth == 1 && run.lesson().InLesson())
        name += ", page " + std::to_string(CurrentStop(run).page);
    return name;
}

}  // namespace app::core
