// Runs commands stage by stage and keeps every state, so that a test can look at each step.
#pragma once

#include <deque>
#include <map>
#include <string>
#include <vector>

#include "raft/base/text.h"
#include "raft/explain/captions/step_caption.h"
#include "raft/explain/facts/fact_log.h"
#include "tests/raft/sim/helpers.h"

namespace raft::explain {

struct RecordedStep {
    // The state before the step, and after each of its stages that had an event.
    std::vector<const Cluster*> states{};
    std::vector<Fact> facts{};
    StepCaption caption{};

    [[nodiscard]] const Cluster& before() const { return *states.front(); }
    [[nodiscard]] const Cluster& after() const { return *states.back(); }
};

class RecordedRun {
  public:
    explicit RecordedRun(Cluster start) : cluster_(std::move(start)) {
        ReadEvents();
        states_.push_back(cluster_);
    }

    [[nodiscard]] const Cluster& cluster() const { return cluster_; }

    // Returns whether the cluster has accepted `command`.
    bool Do(const Command& command) {
        if (KindOf(command) != CommandKind::kTime) {
            const bool is_accepted = cluster_.Do(command).ok();
            Record();
            return is_accepted;
        }
        Cluster ahead = cluster_;
        if (!ahead.Do(command).ok()) return false;
        while (cluster_.position().step_count < ahead.position().step_count) StepInput();
        if (cluster_.now() < ahead.now()) cluster_.RunUntil(ahead.now());
        return true;
    }
    // Runs commands that are separated by semicolons, and must all succeed.
    void DoAll(std::string_view script) {
        for (const std::string_view line : SplitAt(script, ';'))
            REQUIRE_MESSAGE(Do(std::get<Command>(ParseLine(Trim(line)).value())), line);
    }
    // Returns false if nothing is left to happen.
    bool StepInput() {
        do {
            if (!cluster_.StepStage()) return false;
            Record();
        } while (!cluster_.position().is_quiescent);
        return true;
    }
    void StepRound() {
        const EventId start = cluster_.last_event();
        while (StepInput() && (cluster_.last_event() == start || !cluster_.rounds().has_ended())) {
        }
    }

    // The steps are told with the milestones of the whole run, as they are after Back.
    [[nodiscard]] std::vector<RecordedStep> Steps(StepSize size) const {
        std::vector<std::size_t> ends{0};
        for (const std::size_t end : input_ends_) {
            if (ends.size() > 1 &&
                states_[ends.back()].rounds().start(size) == states_[end].rounds().start(size))
                ends.pop_back();
            ends.push_back(end);
        }
        const FindEvent find_event = [&](EventId id) { return &events_.at(id); };
        std::vector<RecordedStep> steps(ends.size() - 1);
        for (std::size_t i = 0; i < steps.size(); ++i) {
            RecordedStep& step = steps[i];
            for (std::size_t n = ends[i]; n <= ends[i + 1]; ++n) step.states.push_back(&states_[n]);
            step.facts = FactsOfStep(step.after(), size, find_event, log_.milestones());
            step.caption = DescribeStep(step.after(), size, find_event, log_.milestones());
        }
        return steps;
    }

  private:
    void ReadEvents() {
        for (const Event& event : cluster_.events()) {
            log_.Add(event);
            events_.emplace(event.id, event);
        }
        cluster_.ClearEvents();
    }
    void Record() {
        const bool ends_input = cluster_.rounds().end() != states_.back().rounds().end();
        if (!ends_input && cluster_.events().empty()) return;
        ReadEvents();
        if (ends_input) input_ends_.push_back(states_.size());
        states_.push_back(cluster_);
    }

    Cluster cluster_;
    std::deque<Cluster> states_{};
    std::vector<std::size_t> input_ends_{};  // Indexes into `states_`.
    std::map<EventId, Event> events_{};
    FactLog log_{/*keeps_minor_facts=*/false};
};

}  // namespace raft::explain
