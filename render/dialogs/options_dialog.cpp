// The Options dialog: the cluster's size and timers, the network, the protocol and clients.
#include <algorithm>
#include <string>

#include "render/actions/menu_content.h"
#include "render/dialogs/dialogs.h"
#include "render/state/form.h"

namespace render::views {

namespace {

// A slider posts one command, when its knob is released.
struct DraggedSlider {
    std::string label{};  // Of its row; empty if no knob is held.
    std::size_t value_index = 0;
};

void DescribeOptionSlider(Form& form, const MenuRow& row) {
    auto& dragged = form.view.ViewState<DraggedSlider>();
    const bool is_held = dragged.label == row.label;
    const auto move = form.Slider(
        row.label, is_held ? dragged.value_index : row.nearest_value, row.values.size() - 1,
        is_held ? row.values[dragged.value_index].label : row.slider_text);
    if (!move) return;
    dragged = {move->is_final ? "" : row.label, move->step};
    if (move->is_final && row.values[move->step].checked != true)
        PerformMenuRow(form.view, row.values[move->step]);
}

void DescribeLessonLink(Form& form, const MenuRow& row) {
    const auto& scenarios = form.view.app_state.scenarios;
    const auto lesson = std::ranges::find(scenarios, row.lesson_id, &Scenario::id);
    if (lesson == scenarios.end()) return;
    const raft::LocalizedText label = raft::FormatText(
        lesson->InCourse() ? _("Lesson {n}") : _("Scenario"), {{"n", lesson->lesson_number}});
    if (!form.Button(label, {.is_link = true, .id = "lesson of " + row.label})) return;
    form.view.ui.Close(Dialog::kOptions);
    form.view.PostIntent(OpenScenario{.path = lesson->id, .is_on_top = true});
}

void DescribeOption(Form& form, const MenuRow& row) {
    const View& view = form.view;
    const auto perform_if = [&](bool is_operated, const MenuRow& chosen) {
        if (is_operated) PerformMenuRow(view, chosen);
    };
    const bool is_enabled = row.disabled_reason.empty();
    const std::string note =
        is_enabled ? view.translator.Say(row.note) : view.Say(row.disabled_reason);
    if (!row.heading.empty()) form.Heading(row.heading);
    if (row.checked) {
        const float link_width = row.lesson_id.empty() ? 0 : 92;
        perform_if(form.Choice(row.is_radio_button ? ChoiceKind::kOneOf : ChoiceKind::kOnOff,
                               row.label, *row.checked,
                               {.note = note, .is_enabled = is_enabled, .free_width = link_width}),
                   row);
        return DescribeLessonLink(form, row);
    }
    if (row.submenu) {
        if (form.Button(row.label)) view.ViewState<ClusterMenuRequest>().options_tab = *row.submenu;
    } else if (row.values.empty()) {
        perform_if(form.Button(row.label, {.is_enabled = is_enabled}), row);
    } else if (row.slider_text.empty()) {
        form.Group(row.label);
        for (const MenuRow& value : row.values)
            perform_if(form.Choice(ChoiceKind::kOneOf, value.label, *value.checked), value);
        form.EndGroup();
    } else {
        DescribeOptionSlider(form, row);
    }
    form.Note(note);
}

void DescribeOptions(Form& form) {
    const View& view = form.view;
    if (form.is_new()) view.ViewState<DraggedSlider>() = {};
    Submenu& current_tab = view.ViewState<ClusterMenuRequest>().options_tab;
    for (const auto& [submenu, name] : kOptionsTabs) {
        if (form.Button(name, {.is_on = submenu == current_tab})) current_tab = submenu;
    }
    form.NewLine();
    for (const MenuRow& row : MenuOf(view, {TargetKind::kRing}, {.submenu = current_tab}).rows)
        DescribeOption(form, row);
}

}  // namespace

void DrawOptionsDialog(const View& view, Vec2 /*screen*/) {
    ShowDialog(view,
               {.id = "###options-sheet",
                .title = _("Options"),
                .style = {DialogStyle::Kind::kPanel, {1, 0}, AreaBesideCluster(view)}},
               DescribeOptions);
}

}  // namespace render::views
