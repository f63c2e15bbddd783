// Named buttons for what the pointer does in the picture. They are the rows of the drawn menus.
#include <algorithm>

#include "render/actions/actions.h"
#include "render/actions/menu_content.h"
#include "render/html/html_page.h"
#include "render/panels/panels.h"

namespace render::views {

namespace {

void WriteServerPicker(const View& view, HtmlWriter& html, const Menu& menu, MenuPlace& place) {
    html.Add("p", view.Say(menu.picker_prompt));
    auto& picked = place.picked_servers;
    for (Slot slot = 0; slot < menu.picker_server_count; ++slot) {
        const raft::NodeId id = NodeAt(slot);
        const bool is_picked = std::ranges::binary_search(picked, id);
        if (html.Button("pick " + menu.title + std::to_string(slot), view.translator.Server(id),
                        {{"aria-pressed", AriaState(is_picked)}}) &&
            std::erase(picked, id) == 0)
            picked.insert(std::ranges::lower_bound(picked, id), id);
    }
}

// Writes the rows of `menu`. Their accessible names begin with `subject`, unless it is empty.
// `key` distinguishes the menu from all others.
void WriteMenuRows(const View& view, HtmlWriter& html, const Menu& menu, const std::string& key,
                   const std::string& subject, MenuPlace& place) {
    for (std::size_t i = 0; i < menu.rows.size(); ++i) {
        const MenuRow& row = menu.rows[i];
        if (menu.picker_server_count > 0 && i == menu.picker_row_index)
            WriteServerPicker(view, html, menu, place);
        const bool is_enabled = row.disabled_reason.empty();
        const bool pressed =
            html.Button(key + " " + row.label, row.label,
                        {{"aria-label", subject.empty() ? "" : subject + ": " + row.label},
                         {"aria-disabled", is_enabled ? "" : "true"},
                         {"aria-pressed", row.checked ? AriaState(*row.checked) : ""},
                         {"title", is_enabled ? view.translator.Say(row.note)
                                              : view.Say(row.disabled_reason)}});
        if (!pressed) continue;
        view.ui.toast_text = view.Say(row.disabled_reason);
        if (row.submenu) place.submenu = *row.submenu;
        if (is_enabled && !row.submenu) PerformMenuRow(view, row);
    }
}

std::vector<Target> TargetsWithMenus(const View& view, TargetKind kind) {
    std::vector<Target> targets = VisibleTargets(view, kind);
    std::erase_if(targets, [&](const Target& target) {
        return view.InLessonOrSlide() && LessonMenuOf(view, target).rows.empty();
    });
    return targets;
}

void WriteMenusOf(const View& view, HtmlWriter& html, const std::vector<Target>& targets) {
    MenuPlace place{.submenu = Submenu::kAll};
    for (const Target& target : targets) {
        const std::string name = TargetName(view, target);
        const std::string key = "do " + name + " " + std::to_string(target.id);
        html.Open("div", {{"data-key", key}, {"class", "menu"}});
        // The sandbox has some twenty actions for each server.
        const bool is_folded = !view.InLessonOrSlide() && !html.Disclosure(key + " menu", name);
        if (!is_folded) {
            const Menu menu =
                view.InLessonOrSlide() ? LessonMenuOf(view, target) : MenuOf(view, target, place);
            if (view.InLessonOrSlide()) html.Add("b", name, {{"aria-hidden", "true"}});
            WriteMenuRows(view, html, menu, key, name, place);
        }
        html.Close();
    }
}

void WriteClusterMenus(const View& view, HtmlWriter& html) {
    struct Places {
        MenuPlace partition{.submenu = Submenu::kPartition};
        MenuPlace members{.submenu = Submenu::kMembers};
    };
    const auto write = [&](const std::string& key, const std::string& label, MenuPlace& place) {
        html.Open("div", {{"class", "menu"}});
        if (html.Disclosure(key, label)) {
            WriteMenuRows(view, html, MenuOf(view, {TargetKind::kRing}, place), key, "", place);
        } else {
            place.picked_servers = InitialPicks(view.cluster, place.submenu);
        }
        html.Close();
    };
    auto& places = view.ScriptViewState<Places>();
    if (IsOffered(view, SpecOf(Action::kPartition)))
        write("partition", view.Say(_("Partition…", "action bar")), places.partition);
    if (IsOffered(view, SpecOf(Action::kMembers)))
        write("members", view.Say(_("Members…", "action bar")), places.members);
}

void WritePlaybackButtons(const View& view, HtmlWriter& html) {
    const auto button = [&](Action action, const MsgId& label) {
        const ActionSpec& spec = SpecOf(action);
        const bool is_enabled = DisabledReason(view, spec).empty();
        if (html.Button(spec.title.english(), view.Say(label),
                        {{"aria-disabled", is_enabled ? "" : "true"}}))
            Perform(view, spec);
    };
    html.Open("div", {{"class", "menu"}});
    // A lesson's page has its own button for this.
    if (!view.InLessonOrSlide())
        button(Action::kPlay, view.app_state.playing ? _("Pause") : _("Play"));
    for (const Action action :
         {Action::kStep, Action::kBack, Action::kSmallStep, Action::kSmallBack, Action::kUndo})
        button(action, SpecOf(action).title);
    if (!view.InLessonOrSlide()) button(Action::kRestart, SpecOf(Action::kRestart).title);
    if (!view.ShowsPageText()) button(Action::kCaption, CaptionSwitchLabel(view.ui));
    html.Close();
}

}  // namespace

void WriteActions(const View& view, HtmlWriter& html) {
    if (view.InLessonOrSlide() && !view.AcceptsActions()) return;
    html.Add("h2", view.Say(_("Actions")));
    if (!view.InLessonOrSlide() || view.StudentHasControl()) {
        WritePlaybackButtons(view, html);
    } else if (!html.Disclosure("side run", view.Say(_("Try something else in your own run")))) {
        return;
    }
    if (view.cluster.is_read_only()) return;
    if (!view.InLessonOrSlide()) {
        WriteActionBar(view, html);
        WriteClusterMenus(view, html);
    }
    WriteMenusOf(view, html, TargetsWithMenus(view, TargetKind::kServer));
    for (const auto& [kind, label] : {std::pair{TargetKind::kLink, _("Act on a link")},
                                      std::pair{TargetKind::kMessage, _("Act on a message")}}) {
        html.Open("div", {{"data-key", label.english()}});
        // A task that is about messages offers little else.
        if (view.app_state.narration.TaskAllows("deliver") ||
            html.Disclosure(std::string("show ") + label.english(), view.Say(label)))
            WriteMenusOf(view, html, TargetsWithMenus(view, kind));
        html.Close();
    }
    if (const auto line = html.Form("command", view.Say(_("Command, such as crash S1")),
                                    view.Say(_("Run the command"))))
        RunTypedLine(view, *line);
}

}  // namespace render::views
