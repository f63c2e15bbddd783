// Describes figures and slides in words, for readers who cannot see them.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "app/export/figures/shot.h"

namespace app::exports {

// Returns one sentence of alt text: the cluster's size, time, leader and commit progress.
[[nodiscard]] std::string AltTextOf(const raft::sim::Cluster& cluster, raft::Language language);

// Describes each of `shots`, and those of its annotations that were not omitted.
[[nodiscard]] std::string AltTextOfShots(std::span<const Shot> shots,
                                         const core::AnnotationLines& omitted_annotations,
                                         raft::Language language);

}  // namespace app::exports
