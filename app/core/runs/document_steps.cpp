// Step and Back in a `Document`, and the choice of the step that its caption tells.

#include <memory>
#include <utility>

#include "app/core/runs/document.h"

namespace app::core {

using raft::sim::EventId;
using raft::sim::Micros;
using raft::sim::StepSize;

Document::Place Document::CurrentPlace() const {
    return {history_.branch(), history_.position(),
            history_.jump_count() + history_.restart_count()};
}

StepSize Document::CurrentStepSize() const {
    const auto stop = small_step_stops_.find(history_.position().action_count);
    const bool is_small = stop != small_step_stops_.end() && stop->second == history_.position();
    return is_small ? StepSize::kInput : StepSize::kRound;
}

void Document::NoteStop(StepSize size) {
    last_stop_ = CurrentPlace();
    const raft::sim::Position position = history_.position();
    small_step_stops_.erase(position.action_count);
    if (size == StepSize::kInput) small_step_stops_[position.action_count] = position;
}

void Document::ForgetSteps() {
    pending_step_.reset();
    forward_steps_.clear();
    last_stop_.reset();
    small_step_stops_.clear();
    paused_caption_place_ = {};
    earlier_cluster_.reset();
    milestone_line_ = {};
}

// ---- Step ----

void Document::StepForward(StepSize size, const TaskMove& task_move) {
    playback_.Pause();
    MarkNoticeOutdated();
    // The caption of this position stays until the next stop.
    if (animates_steps_) (void)StepToTell();
    pending_step_ = Step{{history_, size}, CurrentStepSize()};
    if (MakeMoves(animates_steps_ ? std::optional(history_.now()) : std::nullopt, task_move))
        return EndStep();
    const auto due = task_move ? history_.NextDue() : runner_.NextMoveDue(history_);
    step_animation_.emplace(cluster(), size, *due);
}

void Document::ContinueStep(Micros elapsed, const TaskMove& task_move) {
    const std::optional<Micros> time = step_animation_->Advance(elapsed);
    if (MakeMoves(time, task_move)) return EndStep();
    if (*time <= history_.now()) return;
    if (task_move) {
        history_.RunUntil(*time);
        Sync();
    } else {
        Run(*time - history_.now());
    }
}

bool Document::MakeMoves(std::optional<Micros> limit, const TaskMove& task_move) {
    // A round has fewer, but any number of moves may emit no event.
    constexpr int kMovesMax = 20'000;
    const raft::sim::ForwardStep step = pending_step_->forward;
    for (int i = 0; i < kMovesMax; ++i) {
        const auto due = task_move ? history_.NextDue() : runner_.NextMoveDue(history_);
        const auto* const next =
            task_move ? history_.ActionAtCursor() : runner_.NextCommand(history_);
        if (step.IsComplete(history_, next)) break;
        if (limit && due && *due > *limit) return false;
        if (!(task_move ? task_move() : StepOne())) break;
    }
    return true;
}

void Document::EndStep() {
    constexpr std::size_t kStepsKept = 1000;
    Step step = *std::exchange(pending_step_, std::nullopt);
    ReportHistoryFailure();
    if (step.forward.HasJumped(history_)) return forward_steps_.clear();
    if (!step.forward.HasInput(history_) && notice_.is_outdated) {
        notice_ = {cluster().is_draw_only() ? _("This state is only a drawing. It cannot be run.")
                   : cluster().imported_trace()
                       ? _("This is the end of the imported trace.")
                       : _("Nothing more will happen until you act on the cluster.")};
    }
    const raft::sim::Position from = step.forward.start().position;
    if (history_.position() == from) return;
    if (!forward_steps_.empty() && forward_steps_.back().to != from) forward_steps_.clear();
    if (forward_steps_.size() == kStepsKept) forward_steps_.erase(forward_steps_.begin());
    step.to = history_.position();
    step.history_change_count = history_.change_count();
    forward_steps_.push_back(step);
    NoteStop(step.forward.size());
    last_command_.clear();
}

// ---- Back ----

bool Document::CanReverseLastStep(StepSize size) const {
    if (forward_steps_.empty()) return false;
    const Step& step = forward_steps_.back();
    return step.forward.size() == size && step.history_change_count == history_.change_count() &&
           step.forward.start().branch == history_.branch() && step.to == history_.position();
}

std::optional<raft::sim::HistoryCursor> Document::PreviousStop(StepSize size) {
    if (CanReverseLastStep(size)) return forward_steps_.back().forward.start();
    return history_.PreviousStop(size);
}

void Document::StepBack(StepSize size) {
    playback_.Pause();
    const auto cursor = PreviousStop(size);
    if (!cursor) return SetNotice({_("This is the start of the run.")});
    StepSize told_size = size;
    if (CanReverseLastStep(size)) {
        told_size = forward_steps_.back().size_at_start;
        forward_steps_.pop_back();
    } else {
        forward_steps_.clear();
    }
    StopAt(*cursor);
    NoteStop(told_size);
    // The seek has restored any text of this instant, even that of an earlier step.
    if (notice_.tone == raft::explain::Tone::kPlain &&
        raft::explain::ScriptTextOfStep(cluster(), Finder()).empty())
        MarkNoticeOutdated();
}

// ---- What has changed ----

const raft::sim::Cluster* Document::ClusterBeforeStep(bool may_replay) {
    const raft::sim::RoundTracker& rounds = cluster().rounds();
    const bool is_quiescent = history_.position().is_quiescent;
    if (is_quiescent && (rounds.effect() < raft::sim::RoundTracker::Effect::kChange ||
                         !history_.HasInputSinceStart()))
        return nullptr;
    StepSize size = CurrentStepSize();
    if (is_stepping()) {
        const bool has_begun = pending_step_->forward.HasInput(history_);
        size = has_begun ? pending_step_->forward.size() : pending_step_->size_at_start;
    }
    const std::pair key(Place{history_.branch(), {}, CurrentPlace().jump_count},
                        history_.EventBeforeStep(size));
    if (earlier_cluster_ == nullptr || earlier_cluster_key_ != key) {
        if (!may_replay && !is_stepping() && !has_stepped_here()) return nullptr;
        earlier_cluster_ = std::make_shared<raft::sim::Cluster>(history_.BeforeStep(size));
        earlier_cluster_key_ = key;
    }
    return earlier_cluster_.get();
}

// ---- The caption ----

Document::ToldStep Document::StepToTell() {
    if (playback_.playing()) return {};
    const StepPlace here{CurrentPlace(), CurrentStepSize()};
    if (!is_stepping() && std::exchange(paused_caption_place_, here) != here) {
        paused_caption_.reset();
        if (history_.HasInputSinceStart() || !history_.position().is_quiescent)
            paused_caption_ = feed_.DescribeStep(history_, here.size);
    }
    return {paused_caption_ ? &*paused_caption_ : nullptr, paused_caption_place_.size};
}

const raft::sim::Event* Document::EventOfStep() {
    const ToldStep step = StepToTell();
    if (step.caption == nullptr || Find(step.caption->event) == nullptr) return nullptr;
    focus_event_ = *Find(
        raft::explain::TopEventOfInput(Finder(), step.caption->event, cluster().last_event()));
    return &focus_event_;
}

}  // namespace app::core
