// The job dialog: progress, result and the Cancel button of a long simulation or of fuzzing.
#include <algorithm>
#include <cmath>
#include <optional>
#include <string>

#include "raft/sim/script/bug_table.h"
#include "render/views/cluster_display.h"
#include "render/views/views.h"

namespace render::views {

namespace {

// Draws a progress bar, which is indeterminate if `fraction` is nullopt.
void DrawProgress(const View& view, const Rect& bar, std::optional<float> fraction, Color ink) {
    ImguiCanvas canvas = WindowCanvas(view);
    canvas.FillRect(bar, bar.height() / 2, view.theme.track);
    Rect full = bar;
    if (fraction) {
        full.max.x = bar.min.x + bar.width() * Clamp(*fraction, 0.0F, 1.0F);
    } else {
        const auto turn = static_cast<float>(std::fmod(ImGui::GetTime() * 0.5, 1.0));
        const float at = view.ui.reduced_motion ? 0.5F : std::abs(2 * turn - 1);
        const float piece = bar.width() * 0.25F;
        full.min.x = bar.min.x + at * (bar.width() - piece);
        full.max.x = full.min.x + piece;
    }
    if (full.width() > bar.height()) canvas.FillRect(full, bar.height() / 2, ink);
}

// Formats a duration coarsely: "45 s", "14 min", "3 h".
std::string CoarseDurationText(const View& view, raft::sim::Micros simulated) {
    const auto seconds = static_cast<std::uint64_t>(simulated / raft::sim::kSecond);
    const MsgId text = seconds < 120 ? _("{n} s") : seconds < 7200 ? _("{n} min") : _("{n} h");
    const std::uint64_t unit = seconds < 120 ? 1 : seconds < 7200 ? 60 : 3600;
    return view.translator.Say(text, {{"n", std::to_string(seconds / unit)}});
}

// Returns the statement of the violated safety property, or else that of liveness.
MsgId ViolatedStatement(const FuzzProgress& check) {
    for (std::size_t i = 0; i < raft::kProperties; ++i) {
        const auto property = static_cast<raft::Property>(i);
        if (raft::NamesOf(property).english() == check.failure)
            return PropertyStatementOf(property).text;
    }
    return _("Once the faults stop, the cluster elects a leader and commits entries.");
}

std::string OwnRulesFuzzTitle(const View& view, const FuzzProgress& check) {
    if (!check.failure.empty()) {
        return view.translator.Say(_("Your Raft failed in run {n}"),
                                   {{"n", GroupDigits(check.done)}});
    }
    return view.Say(check.over() ? _("No failure found")
                                 : _("Testing your Raft with random faults"));
}

std::string OwnRulesFuzzDetail(const View& view, const FuzzProgress& check) {
    const auto& translator = view.translator;
    const Placeholders values = {{"done", GroupDigits(check.done)},
                                 {"all", GroupDigits(check.all)},
                                 {"lived", CoarseDurationText(view, check.simulated)}};
    if (!check.failure.empty()) {
        std::string text =
            translator.Say(_("After {lived} of simulated time, it violated this property:"),
                           values) +
            "\n" + view.Say(ViolatedStatement(check));
        if (check.blamed.empty()) return text;
        return text + "\n\n" + view.Say(_("Cause:")) + "\n" +
               raft::sim::SpecOf(check.blamed.front()).description.In(view.ui.language);
    }
    if (!check.over() || check.cancelled) {
        return translator.Say(
            _("{done} of {all} runs: {lived} of crashes, partitions and message loss"), values);
    }
    const auto& yours = view.app_state.narration.chosen_bugs;
    const std::string text =
        translator.Say(_("{all} runs: {lived} of crashes, partitions and message loss."), values) +
        "\n";
    if (!yours || yours->empty()) {
        return text + view.Say(_("No property was violated, and your answers match Raft's rules."));
    }
    return text + view.Say(_("No run exposed it, but this answer differs from Raft:")) + "\n" +
           raft::sim::SpecOf(yours->List().front()).description.In(view.ui.language);
}

std::string TitleOfWork(const View& view) {
    if (view.app_state.at_work != nullptr) {
        const raft::LocalizedText& what = view.app_state.work.what;
        return view.translator.Say(what.empty() ? raft::LocalizedText(_("Restoring the session"))
                                                : what);
    }
    const FuzzProgress& check = *view.app_state.fuzz_progress;
    if (check.yours) return OwnRulesFuzzTitle(view, check);
    return view.Say(check.over() ? _("Fuzzing finished") : _("Fuzzing with random faults"));
}

std::string DetailOfWork(const View& view) {
    if (!view.app_state.work.detail.empty()) return view.translator.Say(view.app_state.work.detail);
    if (const raft::sim::Cluster* at_work = view.app_state.at_work) {
        const raft::sim::Micros until = view.app_state.work.until;
        return view.translator.Say(until > 0 ? _("Simulated {time} of {until} ({events} events)")
                                             : _("Simulated {time} ({events} events)"),
                                   {{"events", GroupDigits(at_work->last_event())},
                                    {"time", TimeText(at_work->now())},
                                    {"until", TimeText(until)}});
    }
    const FuzzProgress& check = *view.app_state.fuzz_progress;
    if (check.yours) return OwnRulesFuzzDetail(view, check);
    return view.translator.Say(
        !check.failure.empty() ? _("Run {done} failed: {name}.")
        : check.cancelled      ? _("Stopped after {done} runs. No failure was found.")
        : check.over()         ? _("No failure was found in {done} runs ({events} events).")
                               : _("{done} of {all} runs, {events} events"),
        {{"done", GroupDigits(check.done)},
         {"all", GroupDigits(check.all)},
         {"events", GroupDigits(check.events)},
         {"name", check.failure}});
}

}  // namespace

bool IsJobActive(const View& view) {
    return view.app_state.at_work != nullptr || view.app_state.fuzz_progress != nullptr;
}

void DrawJobDialog(const View& view, Vec2 screen) {
    if (!IsJobActive(view)) return;
    const Theme& theme = view.theme;
    const FuzzProgress* const check =
        view.app_state.at_work == nullptr ? view.app_state.fuzz_progress : nullptr;
    const bool over = check != nullptr && check->over();
    const bool found = check != nullptr && !check->failure.empty();
    if (!over) view.ui.wants_frame = true;
    const std::string detail = DetailOfWork(view);
    const bool yours = check != nullptr && check->yours;
    const float font_size = yours ? theme.type.large : theme.type.body;
    const float width =
        std::min((yours ? 620.0F : 460.0F) * theme.scale, screen.x - 2 * theme.space.huge);
    const float available = width - 2 * theme.space.large;
    const float text_height = WrappedHeight(view, detail, FontKind::kRegular, font_size, available);
    const float bar = 10 * theme.scale;
    const float line = 34 * theme.scale;
    const float height = theme.type.title + theme.space.medium + bar + theme.space.medium +
                         text_height + theme.space.large + line + 2 * theme.space.large;
    // Ignore the result: a click outside does not cancel the job.
    BeginDialog(view, "###work-sheet", screen * 0.5F, {0.5F, 0.5F}, {width, height});
    Vec2 at = DrawDialogTitle(view, TitleOfWork(view));
    DrawProgress(view, {at, at + Vec2{available, bar}}, view.app_state.job_progress,
                 found  ? theme.alarm
                 : over ? theme.good
                        : theme.accent);
    at.y += bar + theme.space.medium;
    DrawWrappedText(view, at, detail, FontKind::kRegular, font_size,
                    found && !yours ? theme.alarm : theme.ink, available);
    at.y += text_height + theme.space.large;
    const bool own_rules_failed = yours && found;
    const float button = (own_rules_failed ? 190 : 130) * theme.scale;
    const MsgId end = own_rules_failed ? _("Change that answer") : over ? _("Close") : _("Cancel");
    if (TextButton(view, "###end-work", view.Say(end), {at, at + Vec2{button, line}},
                   {.primary = !found})) {
        view.PostIntent(own_rules_failed ? Intent(ChangeAnswer{}) : Intent(CancelJob{}));
    }
    if (found) {
        at.x += button + theme.space.medium;
        const float maximum = available - button - theme.space.medium;
        if (TextButton(view, "###open-found",
                       view.Say(own_rules_failed ? _("Replay the failure") : _("Open as a script")),
                       {at, at + Vec2{std::min(200 * theme.scale, maximum), line}},
                       {.primary = true})) {
            view.PostIntent(OpenFailingRun{});
        }
    }
    EndDialog();
}

}  // namespace render::views
