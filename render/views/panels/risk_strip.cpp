// Risk over time: for each point of the timeline, the fraction of random
// rollouts that fail.

#include <algorithm>
#include <array>
#include <cmath>
#include <utility>

#include "imgui.h"
#include "raft/sim/events/why_not.h"
#include "raft/verify/fuzz/rollouts.h"
#include "raft/verify/model_check/risk_marks.h"
#include "render/views/panels/timeline_data.h"
#include "render/views/panels/why_not_card.h"
#include "render/views/views.h"

namespace render::views {

namespace {

using raft::verify::FailureKind;
using raft::verify::RiskSample;

struct RiskStripState {
    FailureKind failure_kind = FailureKind::kViolation;
    EstimateRisk request{};  // The last one posted.
    bool wanted = false;  // The run has gone wrong, or the user has asked for an estimate anyway.
    int drawn_in = -2;    // The last frame in which it was drawn.
};

MsgId HazardName(FailureKind failure_kind) {
    switch (failure_kind) {
        case FailureKind::kViolation:
            return _("safety is violated");
        case FailureKind::kNoLeader:
            return _("no leader is elected");
        case FailureKind::kWaiting:
            return _("a client gets no reply");
    }
    RAFT_CHECK(false);
}

class RiskStrip {
  public:
    RiskStrip(const View& view, const Rect& area)
        : view_(view),
          area_(area),
          // Align with the timeline's lanes, and leave space above for markers.
          plot_{area.min + Vec2{60, 30} * theme_.scale, area.max - Vec2{14, 35} * theme_.scale} {}

    void Draw() {
        DrawHead();
        if (view_.cluster.options().hidden_bug != 0)
            return Line(0, view_.Say(raft::sim::kHiddenBugText), theme_.ink);
        if (!state_.wanted) return DrawNothingWrong();
        raft::sim::Range range{static_cast<raft::Micros>(std::max(range_.from, 0.0)),
                               static_cast<raft::Micros>(range_.to)};
        if (view_.app_state.narration.ran_ahead) range.high = std::min(range.high, history_.now());
        const EstimateRisk request{state_.failure_kind, range};
        view_.PostIntent(request);
        const raft::verify::RiskAnalysis* const risk = view_.app_state.analyses.risk;
        const bool changed = std::exchange(state_.request, request) != request;
        if (changed || risk == nullptr || !risk->done()) view_.ui.wants_frame = true;
        if (risk == nullptr) return;
        if (risk->searching()) {
            Line(0, view_.Say(_("Searching for the event that changed the risk…")),
                 theme_.ink_soft);
        } else {
            risk->turning_point() ? DrawTurn(*risk->turning_point()) : DrawMeaning();
        }
        DrawCurve(risk->curve().moments());
        if (risk->done() && state_.failure_kind == FailureKind::kViolation)
            DrawMarks(risk->marks());
        if (!tip_.empty()) DrawTooltip(view_, {&tip_, 1});
    }

  private:
    [[nodiscard]] float XAt(raft::Micros at) const {
        const auto share =
            static_cast<float>((static_cast<double>(at) - range_.from) / range_.length());
        return plot_.min.x + Clamp(share, 0.0F, 1.0F) * plot_.width();
    }
    [[nodiscard]] float LineY(float row) const {
        return plot_.max.y + (10 + 15 * row) * theme_.scale;
    }
    void Line(float row, const std::string& text, Color ink, float taken = 0) {
        DrawEllipsized(canvas_, {plot_.min.x, LineY(row)}, text, {ink, theme_.type.tiny},
                       plot_.width() - taken);
    }

    void DrawHead() {
        canvas_.Line(area_.min, {area_.max.x, area_.min.y}, {theme_.border, theme_.thin});
        Vec2 at = area_.min + Vec2{theme_.space.large, 12 * theme_.scale};
        const TextStyle style{theme_.ink, theme_.type.small, FontKind::kSemiBold};
        const char* const title = view_.Say(_("Risk over time"));
        canvas_.Text(at, title, style);
        at.x += canvas_.MeasureText(title, style).x + theme_.space.large;
        const float half = 10 * theme_.scale;
        constexpr std::array kKinds{FailureKind::kViolation, FailureKind::kNoLeader,
                                    FailureKind::kWaiting};
        // A narrow strip shows only the current kind, and a click cycles through them.
        const bool narrow = area_.width() < 620 * theme_.scale;
        const FailureKind current = state_.failure_kind;
        for (std::size_t i = 0; i < kKinds.size() && state_.wanted; ++i) {
            const FailureKind failure_kind = kKinds[i];
            if (narrow && failure_kind != current) continue;
            const std::string name = view_.translator.Say(HazardName(failure_kind));
            const float wide = canvas_.MeasureText(name, style).x + 2 * theme_.space.medium;
            const std::string id = std::string("###") + HazardName(failure_kind).english();
            if (TextButton(view_, id.c_str(), name, {at - Vec2{0, half}, at + Vec2{wide, half}},
                           {.on = failure_kind == state_.failure_kind, .bare = true})) {
                state_.failure_kind = kKinds[narrow ? (i + 1) % kKinds.size() : i];
                view_.PostIntent(FindTurningPoint{});
            }
            at.x += wide + theme_.space.tight;
        }
        const Vec2 cross{plot_.max.x - half, at.y};
        if (IconButton(view_, "###lost-cross", Icon::kCross, Rect{cross, cross}.Inset(-half),
                       {.bare = true}))
            view_.ui.risk_open = false;
    }

    // For a run without failures the curve is almost always flat, so explain the tool instead.
    void DrawNothingWrong() {
        const Vec2 button{130 * theme_.scale, 30 * theme_.scale};
        const Vec2 corner{area_.min.x + theme_.space.large, plot_.min.y};
        const Vec2 right{std::min(plot_.max.x, corner.x + 760 * theme_.scale) - button.x, corner.y};
        DrawWrappedText(view_, corner,
                        view_.Say(_("This run has no safety violation or stall. After one, this "
                                    "chart shows when it became likely.")),
                        FontKind::kRegular, theme_.type.body, theme_.ink,
                        right.x - corner.x - theme_.space.small);
        state_.wanted = TextButton(view_, "###risk-anyway", view_.Say(_("Estimate anyway")),
                                   {right, right + button});
    }

    void DrawMeaning() {
        Line(0,
             view_.translator.Say(
                 _("From each moment, {n} runs of {time} are simulated with random faults and "
                   "repairs. The height is the fraction in which {hazard}."),
                 {{"n", std::to_string(raft::verify::kRolloutsPerSample)},
                  {"time", DurationText(raft::verify::Rollout::DurationFor(view_.cluster))},
                  {"hazard", view_.translator.Say(HazardName(state_.failure_kind))}}),
             theme_.ink_soft);
        Line(1,
             view_.Say(_("This is an estimate: 0% does not prove correctness. Click a dot to find "
                         "the event behind a jump.")),
             theme_.ink_soft);
    }

    void DrawTurn(const raft::verify::TurningPointSearch& turn) {
        const RiskSample& before = turn.before();
        float taken = 0;
        const auto link = [&](const char* id, const MsgId& words) {
            const TextStyle style{theme_.accent, theme_.type.small, FontKind::kSemiBold};
            taken += canvas_.MeasureText(view_.Say(words), style).x + theme_.space.large;
            return TextLink(view_, id, view_.Say(words),
                            {plot_.max.x - taken + theme_.space.large, LineY(0)}, style)
                .clicked;
        };
        if (turn.after().failures > before.failures && !before.passing_commands.empty() &&
            link("###saved", _("Play a run without the failure")))
            PlaySaved(before);
        static_assert(raft::verify::kRolloutsPerSample == 100, "counts are told as percent");
        const std::string head =
            std::to_string(before.failures) + "% → " + std::to_string(turn.after().failures) +
            "% · " + TimeText(turn.event() ? turn.event()->at : turn.after().cluster.now()) + " · ";
        if (!turn.event() || !IsSignificantChange(before, turn.after())) {
            return Line(
                0, head + view_.Say(_("The risk changes gradually here, not at a single event.")),
                theme_.ink, taken);
        }
        if (link("###turn-why", _("Why?"))) view_.PostIntent(AskWhy{turn.event()->id});
        const raft::sim::EventDescription told = view_.translator.Tell(*turn.event());
        Line(0, head + told.text, theme_.ink, taken);
        const raft::sim::RuleCitation source{{}, told.paper.c_str(), told.dissertation.c_str()};
        Line(1, AppendCitation(told.rule, source, view_.ui.language), theme_.ink_soft);
    }

    void PlaySaved(const RiskSample& from) {
        // The rollout began either right after an event, or at a sampled time after all events of
        // that time.
        const raft::Micros at = from.cluster.now();
        const bool whole = history_.At(history_.CursorAt(history_.branch(), at)).last_event() ==
                           from.cluster.last_event();
        const Intent there =
            whole ? Intent(GoToTime{at}) : Intent(GoToEvent{from.cluster.last_event()});
        // Leave the narration, which would pause playback and describes the other branch.
        if (view_.app_state.narration.state != Narration::State::kNothing)
            view_.PostIntent(NarratorRequest{NarratorRequest::Wish::kFreely});
        view_.PostIntent(there);
        DoInBranch(view_, "saved", from.passing_commands);
        view_.PostIntent(there);
        view_.PostIntent(Play{});
    }

    void DrawCurve(const std::map<Micros, RiskSample>& moments) {
        canvas_.FillRect(plot_, 0, theme_.stage);
        const TextStyle label{theme_.ink_soft, theme_.type.tiny * 0.92F, FontKind::kRegular,
                              Align::kRight};
        canvas_.Text(plot_.min + Vec2{-theme_.space.small, 3 * theme_.scale}, "100%", label);
        canvas_.Text({plot_.min.x - theme_.space.small, plot_.max.y - 3 * theme_.scale}, "0%",
                     label);
        auto before = moments.end();
        for (auto one = moments.begin(); one != moments.end(); ++one) {
            const RiskSample& here = one->second;
            if (here.completed == 0) continue;
            const float x = XAt(one->first);
            const float right =
                std::next(one) == moments.end() ? x + 3 * theme_.scale : XAt(std::next(one)->first);
            const float y = plot_.max.y - plot_.height() * static_cast<float>(here.failures) /
                                              static_cast<float>(here.completed);
            // Paler while few rollouts have finished.
            const float sure =
                static_cast<float>(here.completed) / raft::verify::kRolloutsPerSample;
            canvas_.FillRect({{x, y}, {right, plot_.max.y}}, 0,
                             theme_.alarm.WithAlpha(0.12F + 0.25F * sure));
            canvas_.Line({x, y}, {right, y},
                         {here.failures > 0 ? theme_.alarm : theme_.good, theme_.line});
            ImGui::PushID(std::to_string(one->first).c_str());
            if (before != moments.end() && IsSignificantChange(before->second, here))
                DrawJump(x, {before->first, one->first});
            ImGui::PopID();
            if (ImGui::IsWindowHovered() && Rect{{x, plot_.min.y}, {right, plot_.max.y}}.Contains(
                                                FromImgui(ImGui::GetMousePos()))) {
                tip_ = view_.translator.Say(_("{time}: {lost} of {n} runs fail"),
                                            {{"time", TimeText(one->first)},
                                             {"lost", std::to_string(here.failures)},
                                             {"n", std::to_string(here.completed)}});
            }
            before = one;
        }
        if (!range_.Holds(static_cast<double>(history_.now()))) return;
        const float now = XAt(history_.now());
        canvas_.Line({now, plot_.min.y}, {now, plot_.max.y}, {theme_.accent, theme_.line});
    }

    void DrawMarks(const raft::verify::RiskMarks& marks) {
        using raft::verify::RiskMarks;
        if (const auto at = marks.can_be_lost()) {
            DrawMark(*at, 0, _("violation possible from here"),
                     raft::FormatText(_("A run from here to a violation was found, either at "
                                        "random or by a search of up to {steps} steps."),
                                      {{"steps", RiskMarks::kSteps}}));
        }
        if (const auto at = marks.cannot_be_saved()) {
            const raft::verify::Bounds bounds = RiskMarks::SavingBounds(view_.cluster);
            DrawMark(*at, 1, _("no safe progress found from here"),
                     raft::FormatText(_("Within {terms} new terms, no run commits another entry "
                                        "without a violation."),
                                      {{"terms", bounds.terms}}));
        }
    }

    // Draws a flag in the upper (`row` 0) or lower half of the plot.
    void DrawMark(raft::Micros at, float row, const MsgId& name,
                  const raft::LocalizedText& meaning) {
        const TextStyle style{theme_.panel, theme_.type.tiny, FontKind::kSemiBold, Align::kCenter};
        const Vec2 size{canvas_.MeasureText(view_.Say(name), style).x + theme_.space.medium,
                        plot_.height() / 2};
        const float x = XAt(at);
        const Vec2 corner{x + size.x > plot_.max.x ? x - size.x : x, plot_.min.y + row * size.y};
        const Rect flag{corner, corner + size};
        canvas_.Line({x, plot_.min.y}, {x, plot_.max.y}, {theme_.ink, theme_.line});
        canvas_.FillRect(flag, 0, theme_.ink);
        canvas_.Text(flag.center(), view_.Say(name), style);
        if (ImGui::IsWindowHovered() && flag.Contains(FromImgui(ImGui::GetMousePos())))
            tip_ = view_.translator.Say(meaning);
    }

    void DrawJump(float x, raft::sim::Range between) {
        const float reach = 8 * theme_.scale;
        if (InvisibleButtonAt("###jump",
                              {{x - reach, plot_.min.y - reach}, {x + reach, plot_.max.y}})) {
            view_.PostIntent(FindTurningPoint{between});
            view_.ui.wants_frame = true;
        }
        if (ImGui::IsItemHovered()) ImGui::SetMouseCursor(ImGuiMouseCursor_Hand);
        canvas_.Disc({x, plot_.min.y - 2 * theme_.scale},
                     (ImGui::IsItemHovered() ? 5.0F : 4.0F) * theme_.scale, theme_.accent);
    }

    const View& view_;
    const Theme& theme_ = view_.theme;
    raft::sim::History& history_ = view_.app_state.history;
    RiskStripState& state_ = view_.SessionViewState<RiskStripState>();
    const TimelineRange range_ = RangeInView(view_);
    ImguiCanvas canvas_ = WindowCanvas(view_);
    const Rect area_;
    const Rect plot_;
    std::string tip_{};
};

bool HasGoneWrong(const raft::sim::Cluster& cluster) {
    return !cluster.violations().empty() || !cluster.stalls().empty() || OverdueGoal(cluster);
}

}  // namespace

float RiskStripHeight(const View& view, Vec2 screen) {
    const float height = std::round(96 * view.theme.scale);
    return view.ui.risk_open && !view.ui.presenting && !view.InLesson() && screen.y >= 4 * height
               ? height
               : 0;
}

void DrawRiskStrip(const View& view, const Rect& area) {
    auto& state = view.SessionViewState<RiskStripState>();
    // When newly opened, show the whole run and select the kind of failure that it has.
    if (std::exchange(state.drawn_in, ImGui::GetFrameCount()) + 1 < ImGui::GetFrameCount()) {
        if (view.cluster.now() > 0) ShowWholeRun(view);
        // The failure may lie ahead of the playhead.
        raft::sim::History& history = view.app_state.history;
        state.wanted =
            HasGoneWrong(history.At({history.branch(), history.branches()[history.branch()].end}));
        const auto overdue = OverdueGoal(view.cluster);
        view.PostIntent(FindTurningPoint{});
        state.failure_kind =
            !overdue || !view.cluster.violations().empty()      ? FailureKind::kViolation
            : overdue->kind == raft::sim::Goal::Kind::kAnswered ? FailureKind::kWaiting
                                                                : FailureKind::kNoLeader;
    }
    state.wanted = state.wanted || HasGoneWrong(view.cluster);
    BeginPanel("###lost", area, view.theme.panel);
    RiskStrip(view, area).Draw();
    EndPanel();
}

}  // namespace render::views
