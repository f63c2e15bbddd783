// What an experiment measures, and under which settings: one line, as a value.
//
//     failover servers 3 loss 0%,5%,20% vs prevote on
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "raft/sim/experiment/trial.h"
#include "raft/sim/language/reader.h"

namespace raft::sim {

struct MeasureRow {
    const char* word;
    Words name;
    Words axis;
    bool is_time;  // In microseconds; else a plain number.
    std::uint32_t runs;
    const char* knobs;  // What holds unless the line says otherwise.
};
[[nodiscard]] const MeasureRow& RowOf(Measure measure);
[[nodiscard]] const char* NameOf(Measure measure);

// An option of `set`, or one of the words that `help experiment` lists; values as they are typed.
struct Knob {
    std::string name{};
    std::vector<std::string> values{};  // Several: it is varied.

    bool operator==(const Knob&) const = default;
};

struct Setting {
    std::vector<Knob> knobs{};  // Each name once; one at most is varied.

    // Null where there is none, here and below.
    [[nodiscard]] const Knob* Find(std::string_view name) const;
    [[nodiscard]] const Knob* varied() const;
    // Without values the knob is taken away. If it is varied, one that was so before is.
    void Set(const Knob& knob);
    // The words that turn `other` into this one, each behind a blank.
    [[nodiscard]] std::string TextAfter(const Setting& other) const;

    bool operator==(const Setting&) const = default;
};

// With the first value of each knob. REQUIRES: ReadPlan has accepted the setting.
[[nodiscard]] TrialSetup SetupOf(const Setting& setting);

constexpr std::size_t kSettingsMax = 3;

struct ExperimentPlan {
    Measure measure = Measure::kFailover;
    std::vector<Setting> settings{};  // At least one.
    std::uint32_t runs = 0;           // Of each curve; their seeds count from 1.
    bool medians = false;             // With their spread, in place of whole distributions.
    bool linear = false;              // Else times have a logarithmic axis.
    bool paper = false;               // The curves of Figure 16 lie underneath.

    // Of a curve that waits for drift (trial.h) the paper has a tenth as many, and so has its like.
    [[nodiscard]] std::uint32_t FewestRuns() const { return paper ? (runs + 9) / 10 : runs; }
    // What ReadPlan reads to an equal experiment.
    [[nodiscard]] std::string Text() const;

    bool operator==(const ExperimentPlan&) const = default;
};

// What stands behind the word `experiment`. It counts only if the reader has not failed.
[[nodiscard]] ExperimentPlan ReadPlan(Reader& reader);
// REQUIRES: it can be read.
[[nodiscard]] ExperimentPlan PlanOf(std::string_view line);

}  // namespace raft::sim
