// Draws a lesson's scrubber or writes it as HTML, and chooses the milestones that a lesson tells.
#include "render/course/scrubber.h"

#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <span>

#include "raft/course/lessons/page_track.h"
#include "raft/explain/facts/fact_log.h"
#include "render/actions/actions.h"
#include "render/course/large_text.h"

namespace render::views {

namespace {

using raft::explain::Fact;

constexpr MsgId kScrubberName{_("Replay from the previous page")};

// Returns the sentence for `milestone`, or "" if it is about something that the lesson hides.
std::string SentenceInLesson(const View& view, const Fact& milestone) {
    using enum raft::sim::ScreenPart;
    using namespace raft::explain::facts;
    const auto without_term = [&](const MsgId& text) {
        return view.translator.Say(text, {{"server", view.translator.Server(milestone.server())}});
    };
    if (!view.Shows(kTerms)) {
        if (milestone.Is<Campaigned>())
            return without_term(_("{server} tried to become the leader."));
        if (milestone.Is<VoteSplit>())
            return view.Say(_("The votes were split, and no candidate had a majority."));
        if (milestone.Is<Elected>()) return without_term(_("{server} became the leader."));
        if (milestone.Is<SteppedDown>())
            return without_term(_("{server} stopped being the leader."));
    }
    if (milestone.Is<Committed, Stuck, HeldBack>() && !milestone.commits_configuration() &&
        !view.Shows(kCommit))
        return {};
    if (milestone.Is<VoteDenied, Appended, Replicated, Overwritten, SnapshotInstalled>() &&
        !view.Shows(kLogs))
        return {};
    return view.translator.Say(raft::explain::DescribeFact(milestone).WithExplanation());
}

// Returns the fractions of the milestones on the scrubber, in ascending order.
std::vector<float> MarksOf(const View& view) {
    const ScrubberState& scrubber = view.app_state.scrubber;
    std::vector<float> marks;
    if (scrubber.hides_milestones) return marks;
    for (const Fact& milestone : MilestonesOf(view).all()) {
        if (scrubber.track->Contains(milestone.event) && !SentenceInLesson(view, milestone).empty())
            marks.push_back(scrubber.track->FractionOf(milestone.event));
    }
    return marks;
}

// Returns where an arrow key leads: a tenth of the way in `direction` (-1 or 1), or to a mark
// before that.
float AfterKey(float fraction, int direction, std::span<const float> marks) {
    float target = Clamp(fraction + 0.1F * static_cast<float>(direction), 0.0F, 1.0F);
    for (const float mark : marks) {
        if (mark > std::min(fraction, target) && mark < std::max(fraction, target)) target = mark;
    }
    return target;
}

// Shift with an arrow key moves the scrubber wherever the focus is, as it steps in the sandbox.
int TakeShiftedArrowStep(const View& view) {
    const bool has_keys = !IsModalOpen(view) && !view.ui.picture.menu_popup_opened;
    return has_keys && ImGui::GetIO().KeyShift && !view.StudentHasControl() ? TakeArrowStep() : 0;
}

// A gesture acts on the page's cluster, so the picture returns to it.
void ReturnForGesture(const View& view) {
    if (view.app_state.scrubber.is_rewound &&
        (view.ui.picture.menu_target.kind != TargetKind::kNone || view.ui.picture.cut_drag))
        view.PostIntent(ScrubPage{1});
}

}  // namespace

bool IsOwnRun(const View& view) {
    const Narration& narration = view.app_state.narration;
    return narration.has_left_page() && RecordsAnswers(narration.kind) && view.InLessonOrSlide();
}

std::vector<std::string> LatestMilestones(const View& view) {
    constexpr std::size_t kSentencesMax = 2;
    const AppState& app_state = view.app_state;
    const raft::course::PageTrack* const track = app_state.scrubber.track;
    std::vector<std::string> sentences;
    if (app_state.scrubber.hides_milestones) return sentences;
    const raft::sim::EventId fork_event =
        app_state.history.branches()[app_state.history.branch()].fork_event;
    const auto past = MilestonesOf(view).past();
    for (auto earlier = past.rbegin(); earlier != past.rend() && sentences.size() < kSentencesMax;
         ++earlier) {
        if (track != nullptr ? !track->Contains(earlier->event) : earlier->event <= fork_event)
            break;
        if (std::string sentence = SentenceInLesson(view, *earlier); !sentence.empty())
            sentences.insert(sentences.begin(), std::move(sentence));
    }
    return sentences;
}

float ScrubberHalfHeight(const View& view) {
    return view.shows_controls ? std::round(13 * UnzoomedScale(view)) : 0;
}

void DrawScrubber(const View& view, const Rect& text_area) {
    const ScrubberState& scrubber = view.app_state.scrubber;
    if (scrubber.track == nullptr || !view.shows_controls) return;
    const Theme& theme = view.theme;
    const float half_width = std::min(text_area.width() / 2 - theme.spacing.large,
                                      480 * theme.scale * LessonMagnification(view));
    const Vec2 center{text_area.center().x, text_area.min.y};
    const Vec2 half{half_width, ScrubberHalfHeight(view)};
    const Rect box{center - half, center + half};
    BeginPanel("###scrubber", {box.min - Vec2{half.y, 0}, box.max + Vec2{half.y, 0}},
               Color{0, 0, 0, 0});
    const std::vector<float> marks = MarksOf(view);
    PointerAreaAt("###scrubber", box.Inset(-half.y));
    NameAction();
    if (ImGui::IsItemActive()) {
        const float x = ImGui::GetMousePos().x - box.min.x;
        view.PostIntent(ScrubPage{Clamp(x / box.width(), 0.0F, 1.0F)});
    } else if (ImGui::IsItemHovered()) {
        ImGui::SetMouseCursor(ImGuiMouseCursor_ResizeEW);
        TooltipForLastItem(view, view.Say(kScrubberName));
    }
    const bool is_focused = AddTabStop("###scrubber", box).focused;
    if (const int step = is_focused ? TakeArrowStep() : TakeShiftedArrowStep(view))
        view.PostIntent(ScrubPage{AfterKey(scrubber.fraction, step, marks)});
    ReturnForGesture(view);

    ImguiCanvas canvas = WindowCanvas(view);
    const float unit = half.y / 6.5F;
    const auto at = [&](float fraction) {
        return Vec2{box.min.x + fraction * box.width(), center.y};
    };
    const Vec2 knob = at(scrubber.fraction);
    canvas.FillRect(Rect{at(0), at(1)}.Inset(-unit), unit, theme.control_border);
    canvas.FillRect(Rect{at(0), knob}.Inset(-unit), unit, theme.accent);
    for (const float mark : marks) {
        canvas.Disc(at(mark), 2.6F * unit,
                    mark <= scrubber.fraction ? theme.accent : theme.control_border);
        canvas.Disc(at(mark), 1.4F * unit, theme.panel_fill);
    }
    canvas.Disc(knob, 5.5F * unit, theme.panel_fill);
    canvas.Disc(knob, 4.5F * unit, theme.accent);
    EndPanel();
}

void WriteScrubber(const View& view, HtmlWriter& html) {
    constexpr float kPositionMax = 1000;
    const ScrubberState& scrubber = view.app_state.scrubber;
    if (scrubber.track == nullptr) return;
    const auto position = [](float fraction) {
        return std::to_string(std::lround(fraction * kPositionMax));
    };
    const std::vector<float> marks = MarksOf(view);
    html.Open("div", {{"class", "scrubber"}});
    const auto value =
        html.Range(kScrubberKey, view.Say(kScrubberName), position(scrubber.fraction), position(1));
    for (const float mark : marks) {
        html.Open("i", {{"style", "--at:" + position(mark)}});
        html.Close();
    }
    html.Close();
    const int step = value == "back" ? -1 : value == "forward" ? 1 : TakeShiftedArrowStep(view);
    if (step != 0) {
        view.PostIntent(ScrubPage{AfterKey(scrubber.fraction, step, marks)});
    } else if (value) {
        view.PostIntent(ScrubPage{static_cast<float>(std::atoi(value->c_str())) / kPositionMax});
    }
    ReturnForGesture(view);
}

}  // namespace render::views
